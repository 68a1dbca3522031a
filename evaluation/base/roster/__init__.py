"""Stores congresses, terms, deputies, voters and accounts, and previews and undoes the imports of every app.

Start with `models/deputy.py` and `models/people.py`.
"""
