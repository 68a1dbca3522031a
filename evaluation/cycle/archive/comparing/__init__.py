"""Checks whether a sent or uploaded paper still agrees with the current data. Start with `outdated.py`."""
