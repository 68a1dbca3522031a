"""Proposes a topic and a kind for an opinion, and groups opinions by their topic. Start with `proposals.py`."""
