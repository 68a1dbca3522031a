"""Laws and other texts for deputies to read."""
