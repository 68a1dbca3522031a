"""From a meeting to the papers for the hall, and from its vote to the papers of the count."""
