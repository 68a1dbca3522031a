"""Lets other apps add duty records (`adding.py`), and finds the mandate that a record belongs to (`mandates.py`)."""
