"""The events that cases send to the apps that build on them."""

from django.dispatch import Signal

# Sent when the case `ended` was ended without an answer, by the membership `by`.
# A receiver frees the cases of its own kind that wait for that case.
ended_unanswered = Signal()
