"""The problems that were raised about a subject: their sources, their wording and their counts."""
