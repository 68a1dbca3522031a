"""Proposes a topic for an opinion from its keywords, and detects pure praise. Start with `proposals.py`."""
