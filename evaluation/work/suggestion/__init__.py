"""Tracks deputies' suggestions and motions from drafting to the unit's reply and the deputy's rating of it.

Start with `models.py` and `transitions.py`.
"""
