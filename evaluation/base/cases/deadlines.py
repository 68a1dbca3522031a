"""The one deadline of all cases: a start, a period and at most one extension. Never reads the clock."""

from calendar import monthrange
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Literal

from evaluation.base.core.calendar import working_days_from


def months_after(day: date, months: int) -> date:
    """Add calendar months, clamping to the last day of a shorter month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def earliest(*days: date | None) -> date | None:
    """Of a step's own last day and that of its case. A case past its deadline is late, whatever step it waits for."""
    return min(filter(None, days), default=None)


@dataclass(frozen=True, slots=True)
class Period:
    """A `length` of None or 0 means that no rule sets one."""

    length: int | None
    unit: Literal["days", "working days", "months"]

    def after(self, start: date | None) -> date | None:
        if start is None or not self.length:
            return None
        if self.unit == "months":
            return months_after(start, self.length)
        return start + timedelta(self.length) if self.unit == "days" else working_days_from(start, self.length)


@dataclass(frozen=True, slots=True)
class Deadline:
    """The period is a length, or the day on which it ends where somebody named one. Without either, nothing is due."""

    start: date | None = None
    period: Period | date | None = None
    extended_to: date | None = None

    @property
    def first_due_on(self) -> date | None:
        """The last day before any extension."""
        return self.period.after(self.start) if isinstance(self.period, Period) else self.period

    @property
    def due_on(self) -> date | None:
        """The last day. An extension never brings it forward."""
        return max(filter(None, (self.first_due_on, self.extended_to)), default=None)

    def is_late(self, day: date) -> bool:
        """What is done on the last day is in time."""
        return self.due_on is not None and day > self.due_on

    def is_extended_by(self, day: date) -> bool:
        """Whether moving the deadline to this day gives more time."""
        return self.is_late(day)

    def longest(self, extension: Period) -> date | None:
        """The last day to which it may be extended; None if it was extended already, or cannot be."""
        return None if self.extended_to else extension.after(self.first_due_on)
