"""Collects the facts for the papers about suggestions (`suggestions.py`) and the yearly report (`yearly_report.py`)."""
