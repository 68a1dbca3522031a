"""The events that the vote sends to higher apps."""

from django.dispatch import Signal

# Sent inside the transaction in which two scrutineers sign a count: `poll`.
count_certified = Signal()
