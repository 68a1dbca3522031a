"""Scores an Excel ledger (`replay.py`) or tries a draft points table (`comparing.py`), without saving anything."""
