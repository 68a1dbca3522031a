"""What follows a result: a talk after a poor one, and publication after the meeting."""
