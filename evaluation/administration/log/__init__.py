"""Shows the event log to auditors, and seals it so that changes can be detected.

Start with `views.py` for the pages, and `sealing.py` for the seals.
"""
