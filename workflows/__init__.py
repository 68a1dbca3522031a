"""The year's process, to-do lists and background jobs."""
