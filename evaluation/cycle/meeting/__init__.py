"""Runs an evaluation meeting: its agenda, sign-in, run sheet, hall screen and minutes. It calls `voting` for the vote.

Start with `models/meeting.py`, then `steps.py`, which lists the steps of the run sheet.
"""
