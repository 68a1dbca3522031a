"""What all forms share: fields, size limits, uploads that survive an error, and handling of stale pages.

Start with `answering.py`, which shows how a view handles a form.
"""
