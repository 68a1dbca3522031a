"""Liaison stations and voters' concerns."""
