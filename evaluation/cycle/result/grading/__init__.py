"""Creates results from a signed count, and removes them when the count is withdrawn. Start with `from_count.py`."""
