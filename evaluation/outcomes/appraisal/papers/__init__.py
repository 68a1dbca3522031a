"""The duty file, and the papers about an appraisal's results."""
