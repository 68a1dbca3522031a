"""Computes the changes that a roster import would make, so that they can be previewed and then saved as shown.

Start with `preview.py`.
"""
