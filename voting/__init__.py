"""The secret vote. It knows questions and grades, but no deputy and no user."""
