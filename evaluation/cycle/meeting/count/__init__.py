"""Interprets a meeting's count, and puts the outcome into sentences and tables.

`joint.py` combines several halls, `standings.py` describes each subject's score and rank, and `shortfalls.py` finds
where a vote fell short of the rules.
"""
