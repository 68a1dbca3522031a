"""What each step of a suggestion changed, so that it can be taken back."""
