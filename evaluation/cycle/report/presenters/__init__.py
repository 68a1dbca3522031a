"""Prepares the data for a report's pages (`report.py`) and for the comments on its passages (`passages.py`)."""
