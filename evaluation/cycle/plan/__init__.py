"""A plan with its rules and stages, and the subjects who are assessed under it."""
