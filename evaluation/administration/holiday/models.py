from datetime import date

from django.db import models
from django.utils import timezone

from evaluation.base.core.calendar import Arrangement


class HolidayEntry(models.Model):
    """A year's public holidays and working weekends, for the whole installation. A correction is a new row."""

    year = models.PositiveSmallIntegerField()
    text = models.TextField()  # the notice that the administrator pasted
    days_off = models.JSONField()  # ISO dates
    worked = models.JSONField()
    entered_by = models.ForeignKey("roster.Membership", models.PROTECT, related_name="+")
    entered_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.year)

    @property
    def arrangement(self) -> Arrangement:
        days_off, worked = (frozenset(map(date.fromisoformat, days)) for days in (self.days_off, self.worked))
        return Arrangement(self.year, days_off, worked, timezone.localdate(self.entered_at))
