"""Reads attendance from lists, grids and sentences, and keeps it in step with the seats."""
