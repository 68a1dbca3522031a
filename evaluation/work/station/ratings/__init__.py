"""Computes the yearly star rating of stations. Start with `stars.py`."""
