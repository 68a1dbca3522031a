"""Signal receivers and hooks for the roster, the earlier stages and the vote, which may not import this app.

Start with the meeting's `apps.py`, which connects them.
"""
