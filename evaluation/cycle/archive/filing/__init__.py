"""Which papers are kept, in which version and under which date."""
