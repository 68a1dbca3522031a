"""What a sealed bundle holds, its index, and how long it is kept."""
