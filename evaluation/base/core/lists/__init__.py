"""Helpers for the lists in `core.tables`: sort orders, name lookups and Excel export."""
