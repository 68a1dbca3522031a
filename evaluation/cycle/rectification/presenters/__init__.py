"""Prepares the data for the page of one item (`item.py`) and for the lists of items (`lists.py`)."""
