"""Keeps copies of issued papers, records the report to the higher body, and seals each year's archive bundle.

Start with `models.py`, then `actions/copies.py` and `actions/seal_bundle.py`.
"""
