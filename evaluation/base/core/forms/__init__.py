"""Forms and fields that several apps share."""
