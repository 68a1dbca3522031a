"""Turns the marks on ballots into counts, grades and ranks, with pure functions. Start with `counting.py`.

The standalone verifier, `voting/verify.py`, contains a copy of most of this code.
"""
