"""Assembles the contents and index of a sealed bundle, and decides how long it is kept. Start with `contents.py`."""
