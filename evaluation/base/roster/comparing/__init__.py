"""Computes the changes an import would make, so they can be previewed and then saved as shown."""
