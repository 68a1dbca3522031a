"""Statistics, the returns of lower offices, and their sum."""
