"""Reads a ledger that is to be kept, and compares it with what is on record."""
