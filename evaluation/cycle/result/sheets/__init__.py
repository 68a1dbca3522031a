"""Reads a count out of a file: totals by grade, or score sheets. `reader` is the way in."""
