"""A county and its towns: the list of towns, an office's year as its return, and the sum of the returns."""
