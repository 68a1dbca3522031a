"""Resignations, by-elections and the change of term."""
