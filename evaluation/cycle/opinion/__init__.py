"""Collects voters' opinions about deputies. The office reads each opinion before it releases it to the deputy.

Start with `models.py` and `actions.py`.
"""
