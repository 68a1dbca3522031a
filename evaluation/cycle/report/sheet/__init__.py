"""The entry sheet on which the office receives and reviews all reports of a plan. Start with `entries.py`."""
