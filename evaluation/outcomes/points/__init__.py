"""Points for the duty records, by the rules of the congress."""
