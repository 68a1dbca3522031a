"""The views for the yearly appraisal. Start with `yearly.py`."""
