"""Who belongs at a meeting, and who no longer does."""
