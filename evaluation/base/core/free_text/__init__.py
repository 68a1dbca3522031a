"""Reads what people wrote: searches it, finds similar texts, and masks what identifies somebody."""
