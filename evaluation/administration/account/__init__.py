"""Signing in, two-factor authentication, account recovery and a user's own settings. Start with `urls.py`."""
