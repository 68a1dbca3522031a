"""The actions on a poll. `voting/states.py` shows in which state each is allowed."""
