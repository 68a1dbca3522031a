"""The yearly star rating of stations."""
