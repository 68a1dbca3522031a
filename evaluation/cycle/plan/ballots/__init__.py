"""Predefined ballots and grading rules, their descriptions, and trials of a rule on sample votes.

Start with `known_ballots.py` and `known_rules.py`.
"""
