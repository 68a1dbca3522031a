"""Hints for whoever writes or assigns a suggestion."""
