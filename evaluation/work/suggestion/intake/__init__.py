"""Bringing in a session's suggestions from a list and their Word files."""
