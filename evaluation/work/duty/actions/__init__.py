"""Actions on activities and duty records."""
