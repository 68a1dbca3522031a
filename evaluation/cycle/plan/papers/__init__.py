"""Collects the facts for a plan's own papers (`scheme.py`). Every app registers its papers in `registry.py`."""
