"""Computes statistics, receives the yearly returns of lower offices, and adds them up.

Start with `returns` for one office's return, `county` for the sum, or `term` for the table of a whole term.
"""
