"""The Django signals that `core` sends to higher apps."""

from django.dispatch import Signal

# Sent after each entry in the audit log, inside the action's transaction: `by`, `action` and its `targets`.
event_logged = Signal()

# Sent once after a commit, with all its `jobs` that are due.
jobs_enqueued = Signal()
