"""Actions on suggestions by deputies, the office and handling units."""
