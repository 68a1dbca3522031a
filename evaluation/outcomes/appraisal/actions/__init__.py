"""Actions on annual appraisals."""
