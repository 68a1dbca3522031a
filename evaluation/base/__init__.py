"""The apps that all others build on: shared mechanisms (`core`), the table reader, the roster and cases."""
