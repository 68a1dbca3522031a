"""The apps for what deputies do all year: activities, suggestions, liaison stations and reading. Start with `duty`."""
