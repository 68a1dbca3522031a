"""Papers as they left the office, the report upward, and the sealed bundle of a year."""
