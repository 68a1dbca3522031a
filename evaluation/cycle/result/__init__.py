"""From a count to grades, and what follows: feedback, objections and talks."""
