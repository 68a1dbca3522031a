"""The forms of the archive's pages."""
