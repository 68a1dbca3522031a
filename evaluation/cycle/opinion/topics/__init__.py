"""Proposes the topic of an opinion, and whether it only praises."""
