"""The last moment before a meeting begins or its tally is entered: its papers can still be compared with its facts."""

from django.dispatch import Signal

about_to_begin = Signal()  # with `meeting`, still unchanged
held_on_another_day = Signal()  # with `meeting`, whose tally was just entered, and the `former` day
