"""Actions on rectification items and on a deputy's list."""
