"""The papers about results."""
