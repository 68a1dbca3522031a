"""The events that the roster sends to higher apps."""

from django.dispatch import Signal

# Sent inside the transaction that moves the first or last day of a mandate, with the `change`: a `SeatChange`.
# Its receivers correct the lists of attendance.
seats_changed = Signal()

# Sent right after `seats_changed`, with the same `change`, for receivers that read those lists.
seats_settled = Signal()

# Sent inside the transaction that renames a handling unit, with the `department` and the name that it `was`.
department_renamed = Signal()
