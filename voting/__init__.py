"""Runs a secret vote by phone or on paper. It knows questions and grades, but nothing of deputies or users.

Start with README.md in this folder, then `states.py` and `actions`.
"""
