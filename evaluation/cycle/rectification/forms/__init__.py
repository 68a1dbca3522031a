"""The forms of an item and of its steps."""
