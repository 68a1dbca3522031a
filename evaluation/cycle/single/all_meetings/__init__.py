"""A year's meetings are prepared on one sheet, and printed as one pack."""
