"""The forms of points tables and quarters."""
