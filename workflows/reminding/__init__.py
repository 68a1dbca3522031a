"""Reminders of to-dos: by the days that their subject sets, and by hand."""
