"""Voters' opinions: collected, read by the office, and released."""
