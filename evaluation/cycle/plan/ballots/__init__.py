"""A plan's ballot and grading rule: the known ones, their words, and what they make of sample votes."""
