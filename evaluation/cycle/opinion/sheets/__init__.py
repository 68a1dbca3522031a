"""The columns of a list of opinions that is kept in Excel."""
