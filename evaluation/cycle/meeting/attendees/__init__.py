"""Works out who is invited to a meeting, and who must be taken off its lists. Start with `invitees.py`."""
