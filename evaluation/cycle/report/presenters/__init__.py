"""What pages show about reports."""
