"""Brings together what was said about a subject: opinions, remarks at the meeting and comments on ballots.

Start with `gathering.py`, which queries all three. `sheet.py` is the entry sheet on which the office reads them and
passes them on.
"""
