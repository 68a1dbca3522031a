"""Turns a signed count into grades, and handles the feedback, objections and talks that follow.

Start with `models.py`, then `make_results` in `actions.py`.
"""
