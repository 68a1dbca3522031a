"""Actions on liaison stations and voters' concerns."""
