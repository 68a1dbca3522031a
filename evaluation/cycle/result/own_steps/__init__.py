"""What the office records on its own steps: whom each concerns, by when, its to-do, its sheet and its table."""
