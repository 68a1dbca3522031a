"""Reads spreadsheets of ratings and of earlier years' outcomes."""
