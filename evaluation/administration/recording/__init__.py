"""Pages about what the office recorded for somebody: the list, the scans, and the owner's dispute."""
