"""Stores the private keys of a ballot box, outside the database, while its poll is open. Start with `store.py`."""
