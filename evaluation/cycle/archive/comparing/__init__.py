"""Whether a paper that left the office, or an uploaded one, still says what the facts say."""
