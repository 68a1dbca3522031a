"""How a duty record is added, and to which mandate it belongs."""
