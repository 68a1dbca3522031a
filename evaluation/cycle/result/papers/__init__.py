"""Collects the facts for the papers about results, such as the feedback letter. Start with `results.py`."""
