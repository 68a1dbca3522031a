"""A year's figures for each handling unit."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import astuple, dataclass, replace
from typing import Any

from django.db.models import Count, IntegerField, OuterRef
from django.db.models.functions import Coalesce
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.promises import count_promises_by_unit
from evaluation.base.core.lists.natural_order import natural_key
from evaluation.base.roster.models import Department
from evaluation.work.suggestion.figures.yearly import IN_TIME, Figures
from evaluation.work.suggestion.models import Handling
from evaluation.work.suggestion.states import Satisfaction, State

HEADINGS = (
    _("Handling unit"),
    _("As lead unit"),
    _("As supporting unit"),
    _("Replied"),
    _("Replied on time"),
    State.SOLVED.label,
    _("Rated"),
    _("Satisfied or basically satisfied"),
    _("Promised"),
    _("Kept on time"),
    _("Not delivered on time"),
)


@dataclass(frozen=True, slots=True)
class UnitFigures:
    """In the order of `HEADINGS`. Replies and promises count for the unit that made them, the rest for today's lead."""

    name: str
    leading: int = 0
    supporting: int = 0
    replied: int = 0
    in_time: int = 0
    solved: int = 0
    rated: int = 0
    content: int = 0
    promised: int = 0
    kept: int = 0
    missed: int = 0
    lacks_outcomes: bool = False  # nothing on record says how many were solved

    @property
    def counts(self) -> tuple[int, ...]:
        return astuple(self)[1 : len(HEADINGS)]

    @property
    def cells(self) -> list[tuple[object, int | str]]:
        cells = zip(HEADINGS[1:], self.counts, strict=True)
        return [(head, "—" if self.lacks_outcomes and head is State.SOLVED.label else count) for head, count in cells]


def unit_figures(figures: Figures) -> list[UnitFigures]:
    """The units with the most suggestions first."""
    units: dict[int | None, Counter[str]] = defaultdict(Counter)
    ratings = figures.final_ratings()
    handlings = Handling.objects.filter(figures.in_scope("suggestion__")).order_by()
    for unit, leads, suggestion, state in handlings.values_list(
        "department", "leads", "suggestion", "suggestion__state"
    ):
        units[unit]["leading" if leads else "supporting"] += 1
        units[unit]["solved"] += leads and state == State.SOLVED
        if leads and suggestion in ratings:
            units[unit].update(rated=1, content=int(ratings[suggestion] != Satisfaction.NOT))
    lead = Handling.objects.filter(suggestion=OuterRef("suggestion"), leads=True).values("department")[:1]
    replies = figures.first_replies.values(unit=Coalesce("department", lead, output_field=IntegerField()))
    for row in replies.annotate(replied=Count("pk"), in_time=Count("pk", filter=IN_TIME)):
        units[row["unit"]].update(replied=row["replied"], in_time=row["in_time"])
    for maker, promises in count_promises_by_unit(figures.promises).items():
        units[maker].update(promised=promises.total, kept=promises.kept, missed=promises.missed)
    names: dict[int | None, str] = dict(Department.objects.filter(congress=figures.congress).values_list("pk", "name"))
    lacks_outcomes = not any(counts["solved"] for counts in units.values()) and figures.lacks_outcomes
    rows = [
        UnitFigures(names.get(unit, "—"), **counts, lacks_outcomes=lacks_outcomes)
        for unit, counts in units.items()
        if counts.total()
    ]
    return sorted(rows, key=lambda row: (-row.leading, -row.supporting, natural_key(row.name)))


def sum_of(rows: list[UnitFigures], name: str) -> UnitFigures:
    sums: Iterable[Any] = (sum(column) for column in zip(*(row.counts for row in rows), strict=True))
    total = UnitFigures(name, *sums)
    return replace(total, lacks_outcomes=any(row.lacks_outcomes for row in rows))
