"""Writes what a preview showed. Called by actions only, inside their transaction."""
