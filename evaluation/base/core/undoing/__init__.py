"""The shared tools for undoing an entry that was made by mistake."""
