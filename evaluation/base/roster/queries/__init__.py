"""Queries on the roster. Every list of other people's data must use one of the `..._visible_to` functions."""
