"""Handles a request before it reaches an app: middleware, routing, static files and error pages.

Start with `middleware.py`.
"""
