"""Handles deputies' resignations, by-elections and the change of term. Start with `models.py`."""
