"""Tracks rectification (整改): the problems raised about a deputy, and the measures taken until each is solved.

Start with `Item` in `models.py`, then `actions/items.py`.
"""
