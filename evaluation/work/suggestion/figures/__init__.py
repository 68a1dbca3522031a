"""Computes a year's statistics on suggestions: in total, by handling unit, and for a higher congress.

Start with `yearly.py`.
"""
