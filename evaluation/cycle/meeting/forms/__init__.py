"""The forms for setting up, changing and running a meeting. Start with `meeting.py`."""
