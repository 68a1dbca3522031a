"""Signal receivers and hooks for the earlier apps, the vote and upgrades, which may not import the archive.

Start with the archive's `apps.py`, which connects them.
"""
