"""Which papers are final, and so are read from their kept copies."""
