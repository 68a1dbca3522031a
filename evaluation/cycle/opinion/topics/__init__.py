"""Proposes a topic and a kind for an opinion from its keywords. Start with `proposals.py`."""
