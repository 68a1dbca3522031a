"""What the pages of rectification show."""
