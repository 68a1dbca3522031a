"""From a signed count to results, and back when one is withdrawn."""
