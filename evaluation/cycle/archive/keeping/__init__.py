"""Decides which papers are final, and so are served from their kept copies. Start with `steps.py`."""
