"""The events that the vote sends to higher apps."""

from django.dispatch import Signal

# Sent inside the transaction in which two scrutineers sign a count: `poll`.
count_certified = Signal()
# Sent when two officers have confirmed that a vote is to open, before the transaction that opens it: `poll`.
poll_opening = Signal()
# Sent inside the transaction in which a vote is voided: `poll`.
poll_voided = Signal()
