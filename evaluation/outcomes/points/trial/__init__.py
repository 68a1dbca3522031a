"""Scores a ledger or a draft table without saving anything."""
