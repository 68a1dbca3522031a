"""Outstanding deputies (优秀代表): people choose them from a ranked list, and the office records their choice."""
