"""Helpers for voters' concerns: deriving a title, detecting names, erasing personal data and updating yearly totals."""
