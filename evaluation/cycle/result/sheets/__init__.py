"""Parses a count from an uploaded workbook: totals by grade, or scored ballots. Start with `reader.py`."""
