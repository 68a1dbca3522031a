"""The pages that the public can read without signing in, and the office's control over what they show.

Start with `models.py` and `views/readers.py`.
"""
