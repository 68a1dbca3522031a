"""Manages liaison stations (代表联络站) and the concerns that voters raise there. Start with `models.py`."""
