"""The shared base of suggestions, voters' concerns and rectification items: their history, promises and deadlines.

Start with `models.py`.
"""
