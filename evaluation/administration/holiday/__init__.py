"""Lets an administrator enter each year's public holidays and working weekends. Start with `actions.py`."""
