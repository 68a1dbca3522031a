"""What earlier releases offered and today's code does not use. `evaluation/__init__.py` gives it its old names."""
