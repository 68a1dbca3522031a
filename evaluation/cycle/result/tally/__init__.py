"""The recorded tally: a vote that was counted by hand is typed or uploaded, checked, recorded and corrected."""
