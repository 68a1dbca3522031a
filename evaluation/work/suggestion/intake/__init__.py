"""Imports a session's suggestions from a list and their Word files. Start with `columns.py` and `checking.py`."""
