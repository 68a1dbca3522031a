"""All that was raised about a subject, whichever way it came in: one query, the actions on it, and one sheet."""
