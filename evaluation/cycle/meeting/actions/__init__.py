"""Every action of a meeting, by its one name."""
