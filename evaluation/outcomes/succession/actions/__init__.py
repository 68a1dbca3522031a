"""Actions on exit cases, by-elections and the change of term."""
