"""Starts the site's processes for the `serve` command, and restarts any that exit. Start with `supervisor.py`."""
