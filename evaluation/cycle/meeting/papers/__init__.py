"""Collects the facts for a meeting's papers, such as its notice, ballots and minutes. Start with `hall.py`."""
