"""The actions of the archive. Start with `copies.py`, `issue_letter.py` and `seal_bundle.py`."""
