"""Deputies' suggestions and motions, and their handling."""
