"""The papers about one suggestion, and the report on a year's."""
