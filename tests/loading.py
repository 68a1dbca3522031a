"""Counts the rows that a block turns into objects. Counting queries does not show one query that reads too much."""

from collections import Counter
from contextlib import contextmanager

from django.db.models.signals import post_init


@contextmanager
def rows_loaded():
    """Yield a counter, by model."""
    loaded = Counter()

    def count(sender, **_signal):
        loaded[sender] += 1

    post_init.connect(count)
    try:
        yield loaded
    finally:
        post_init.disconnect(count)
