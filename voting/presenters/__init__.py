"""Prepares the data that the vote's pages show."""
