"""Stores a plan with its rules and stages, and the subjects who are assessed under it.

Every later stage refers to `Plan` and `Assessment`, so start with `models.py`.
"""
