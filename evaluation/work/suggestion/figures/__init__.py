"""The figures of a year's suggestions: in all, by unit, and for a higher congress."""
