"""Who reports under a plan, and who reviews each report."""
