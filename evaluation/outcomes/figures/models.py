from django.db import models

from evaluation.base.roster.models import Congress
from evaluation.outcomes.figures.returns.models import (
    OfficeReturn,
    ReturnedDeputy,
    ReturnFile,
    ReturnsDue,
    ReturnWay,
    SentTrace,
)

__all__ = ["OfficeReturn", "ReturnFile", "ReturnWay", "ReturnedDeputy", "ReturnsDue", "SentTrace", "StatedFigures"]


class StatedFigures(models.Model):
    """The figures that an office typed for its own return of a year. See `county.stated`."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    year = models.PositiveSmallIntegerField()
    figures = models.JSONField()

    class Meta:
        ordering = ["year"]
        constraints = [models.UniqueConstraint(fields=["congress", "year"], name="stated_figures_once")]

    def __str__(self) -> str:
        return str(self.year)
