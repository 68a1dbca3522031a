"""The sheets on which the office enters the measures of a whole plan, and their progress."""
