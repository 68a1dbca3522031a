"""Rectification in papers: its own, those about results, and the report upward."""
