"""Defines the columns for importing opinions from an Excel worksheet."""
