"""Keeps the append-only ledger of points, and gathers the duty facts that earn them. Start with `posting.py`."""
