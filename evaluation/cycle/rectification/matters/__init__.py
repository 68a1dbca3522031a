"""Public matters (交办事项): what voters raised for the government, handed to a unit and followed to its end.

A matter is never a deputy's problem. Everything that shows, prints or counts one reads it through `queries.py`.
"""
