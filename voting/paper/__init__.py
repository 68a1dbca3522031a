"""Lets tellers type in paper ballots, and compares the two entries of each. Start with `entries.py`."""
