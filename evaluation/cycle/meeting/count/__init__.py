"""What follows from a meeting's count: halls together, standings and shortfalls, with their words and tables."""
