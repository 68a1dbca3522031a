"""Papers as they go out: framed and numbered as letters, or together as a meeting's kit."""
