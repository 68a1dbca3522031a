"""What `apps.py` connects to the roster, the plan and the vote, which cannot import a meeting."""
