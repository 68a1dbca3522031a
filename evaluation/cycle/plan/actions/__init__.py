"""The actions on a plan. Start with `creating.py`, `editing.py` and `publishing.py`."""
