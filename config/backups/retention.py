"""The one rule by which backups stay: the last one of each recent day, and of each recent month.

Backups are always given in the order in which they were made. Dates only say where one day or month ends and the next
begins. So a date that comes twice, after the clock was set back, counts as two days.
"""

from collections.abc import Callable, Iterable
from itertools import groupby

DAYS = 7
MONTHS = 6  # in the second place only


def periods[T](backups: Iterable[T], period_of: Callable[[T], object]) -> list[list[T]]:
    """Return the backups in groups, one for each day or month. The last backup of a group is the one that stays."""
    return [list(group) for _period, group in groupby(backups, period_of)]
