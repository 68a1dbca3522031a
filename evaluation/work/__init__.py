"""What deputies do all year: activities, suggestions, liaison stations and reading."""
