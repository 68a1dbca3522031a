"""What follows from a concern: its title, whom it names, and its station's sums."""
