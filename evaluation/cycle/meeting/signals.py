"""The events that a meeting sends to the archive."""

from django.dispatch import Signal

# Sent with the `meeting`, still unchanged, just before it begins or its tally is entered.
# This is the last moment at which its papers can be compared with its facts.
about_to_begin = Signal()

# Sent with the `meeting` whose tally was just entered under another day, and with its `former` day.
held_on_another_day = Signal()
