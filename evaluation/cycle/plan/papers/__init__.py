"""The facts of a plan's papers, and where every app registers its own."""
