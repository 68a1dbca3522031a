"""Gathers the problems that were raised about a subject, with their sources, wording and totals.

Start with `account.py`, from which all papers, pages and statistics take their numbers.
"""
