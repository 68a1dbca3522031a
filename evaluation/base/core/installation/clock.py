"""Detects jumps of the computer's clock. Irreversible work waits while the date is in doubt.

The site stores the latest time that it has believed. If the clock is behind that time or far ahead of it, the date is
in doubt until the clock is corrected or somebody in the office confirms the date. Only a confirmation moves that time
back.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.utils import timezone

from evaluation.base.core.models import LastRun

LONGEST_JUMP = timedelta(days=30)
SMALL_CORRECTION = timedelta(hours=1)  # a smaller step backwards raises no doubt
# These are values of `LastRun.name`.
SWEEP = "sweep"
BELIEVED = "believed"
SET_BACK = "set_back"  # written by 0.7.0 only: what the clock showed before it was set back
RESUMED = "resumed"  # when scheduled work resumed after a pause


@dataclass(frozen=True, slots=True)
class Clock:
    now: datetime
    believed: datetime | None

    @property
    def is_ahead(self) -> bool:
        return self.believed is not None and self.now > self.believed + LONGEST_JUMP

    @property
    def is_behind(self) -> bool:
        return self.believed is not None and self.now < self.believed - SMALL_CORRECTION

    @property
    def is_in_doubt(self) -> bool:
        return self.is_ahead or self.is_behind


def read_clock() -> Clock:
    moments = dict(LastRun.objects.filter(name__in=(SWEEP, BELIEVED, SET_BACK)).values_list("name", "at"))
    believed = filter(None, (moments.get(BELIEVED) or moments.get(SWEEP), moments.get(SET_BACK)))
    return Clock(timezone.now(), max(believed, default=None))


def is_date_in_doubt() -> bool:
    return read_clock().is_in_doubt


def follow_clock() -> Clock:
    """Believe the current time unless it is in doubt. Every sweep calls this."""
    clock = read_clock()
    record_run(BELIEVED, clock.believed if clock.is_in_doubt else max(clock.now, clock.believed or clock.now))
    return clock


def believe_date() -> None:
    record_run(BELIEVED)
    record_run(RESUMED)
    LastRun.objects.filter(name=SET_BACK).delete()


def record_run(name: str, at: datetime | None = None) -> None:
    LastRun.objects.update_or_create(name=name, defaults={"at": at or timezone.now()})
