"""A single meeting, from one page: the same plan, meeting, result and archive as in a whole year."""
