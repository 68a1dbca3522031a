"""The forms for sealing, the house style, the typed sections of papers and the report upward."""
