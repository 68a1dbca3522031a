"""Saves a previewed roster import (`rows.py`) and undoes it (`undoing.py`). Only actions call it, in a transaction."""
