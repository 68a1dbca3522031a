"""Days off that an administrator enters."""
