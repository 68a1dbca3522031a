"""The views of the vote. `booth.py` serves voters' phones; most of the others serve the poll's officers."""
