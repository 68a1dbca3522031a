"""Prepares the data that a plan's pages show. Start with `plan.py`."""
