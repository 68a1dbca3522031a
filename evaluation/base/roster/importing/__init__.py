"""The mechanism by which every app's table imports are previewed, saved, replaced and undone.

Start with `importer.py`, which defines what an app declares in order to use it.
"""
