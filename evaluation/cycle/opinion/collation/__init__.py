"""The screen on which the office reads, groups and releases opinions."""
