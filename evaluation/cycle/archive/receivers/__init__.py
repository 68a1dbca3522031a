"""What `apps.py` connects to earlier stages, the vote and upgrades, which cannot import the archive."""
