"""The yearly appraisal of each deputy."""
