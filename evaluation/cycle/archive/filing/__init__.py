"""Decides which papers are filed, in which version and under which date. Start with `use.py` and `register.py`."""
