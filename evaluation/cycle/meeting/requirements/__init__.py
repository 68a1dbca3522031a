"""Checks what a meeting needs in order to be valid: its rules, its quorum, and the order of a review's ratings.

Start with `quorum.py`.
"""
