"""Stores laws and other texts for deputies to read, and records who has read them. Start with `models.py`."""
