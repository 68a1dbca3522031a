"""Parses attendance from lists (`sheet.py`), yearly grids (`grid.py`) and sentences (`text.py`).

`seating.py` keeps each activity's list to the deputies in office on its day, and `sums.py` updates the totals.
"""
