"""What a meeting must meet to count: its rules, its quorum and its place in the order of ratings."""
