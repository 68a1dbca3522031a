"""Roster queries. Every list of other people's data goes through `..._visible_to`."""
