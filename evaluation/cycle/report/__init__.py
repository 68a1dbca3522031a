"""Duty reports and their review."""
