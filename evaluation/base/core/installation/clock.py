"""Detects jumps of the computer's clock. Irreversible work waits while the date is in doubt.

The site stores the last time that it trusted. If the clock is far ahead of that time, the date is in doubt until the
clock is corrected or somebody in the office confirms the date.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.utils import timezone

from evaluation.base.core.models import LastRun

LONGEST_JUMP = timedelta(days=30)
SMALL_CORRECTION = timedelta(hours=1)  # a smaller step backwards is not reported
# These are values of `LastRun.name`.
SWEEP = "sweep"
BELIEVED = "believed"
SET_BACK = "set_back"  # what the clock showed before it was set back
RESUMED = "resumed"  # when scheduled work resumed after a pause


@dataclass(frozen=True, slots=True)
class Clock:
    now: datetime
    believed: datetime | None
    before_set_back: datetime | None

    @property
    def doubted_from(self) -> datetime | None:
        """Return the time after which the clock is not trusted, if the clock has passed it; otherwise None."""
        limit = self.believed + LONGEST_JUMP if self.believed else None
        return limit if limit and self.now > limit else None

    @property
    def jumped_from(self) -> datetime | None:
        """Return what the clock showed before a jump, ahead or back, that nobody has confirmed."""
        if self.doubted_from:
            return self.believed
        return self.before_set_back if self.before_set_back and self.before_set_back > self.now else None


def read_clock() -> Clock:
    moments = dict(LastRun.objects.filter(name__in=(SWEEP, BELIEVED, SET_BACK)).values_list("name", "at"))
    return Clock(timezone.now(), moments.get(BELIEVED) or moments.get(SWEEP), moments.get(SET_BACK))


def is_date_in_doubt() -> bool:
    return read_clock().doubted_from is not None


def follow_clock() -> Clock:
    """Store the current time as trusted unless it is in doubt, and record it if the clock was set back.

    Every sweep calls this.
    """
    clock = read_clock()
    if clock.believed and clock.believed > clock.now + SMALL_CORRECTION:
        record_run(SET_BACK, clock.believed)
    record_run(BELIEVED, clock.believed if clock.doubted_from else clock.now)
    return clock


def believe_date() -> None:
    record_run(BELIEVED)
    record_run(RESUMED)
    LastRun.objects.filter(name=SET_BACK).delete()


def record_run(name: str, at: datetime | None = None) -> None:
    LastRun.objects.update_or_create(name=name, defaults={"at": at or timezone.now()})
