"""What the shared path of forms tells the layers above it."""

from django.dispatch import Signal

form_saved = Signal()
"""Sent with `request` when the action of a form has run, before the lock and its transaction end."""
