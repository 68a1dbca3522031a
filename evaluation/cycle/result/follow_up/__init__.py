"""Records the talk after a poor result, and the publication of results after the meeting. Start with `actions.py`."""
