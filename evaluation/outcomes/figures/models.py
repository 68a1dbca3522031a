from django.db import models

from evaluation.base.roster.models import Congress, Term
from evaluation.outcomes.figures.returns.models import (
    OfficeReturn,
    ReturnedDeputy,
    ReturnFile,
    ReturnsDue,
    ReturnWay,
    SentTrace,
    UnsentDownloads,
)

__all__ = [
    "GivenTable",
    "OfficeReturn",
    "ReturnFile",
    "ReturnWay",
    "ReturnedDeputy",
    "ReturnsDue",
    "SentTrace",
    "StatedFigures",
    "UnsentDownloads",
]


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


class GivenTable(models.Model):
    """A record that the office issued or handed over a term's table (届内履职一览表). The archive keeps the paper."""

    term = models.ForeignKey(Term, models.PROTECT, related_name="given_tables")
    entered_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.term)

    @property
    def reference(self) -> str:
        """Return the part of the paper's catalogue key that follows its kind."""
        return f"{self.term.number}-{self.pk}"
