"""One's own account and its safeguards."""
