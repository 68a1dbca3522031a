"""Sets up a single meeting from one page, using the same plan, meeting, result and archive as a whole year.

Start with `outline.py`, which holds the page's answers, and `actions.py`.
"""
