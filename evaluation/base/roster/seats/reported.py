"""The years in which deputies reported (已述职年度): what the roster says, and what later stages know."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from django.db.models import QuerySet

from evaluation.base.roster.hooks import REPORTED_YEARS
from evaluation.base.roster.models import Mandate, PriorReport
from evaluation.base.roster.seats.levels import sharing_work

Mandates = Sequence[Mandate] | QuerySet[Mandate]


@dataclass(frozen=True, slots=True)
class ReportElsewhere:
    """A report that a lower office heard. `grade` and `votes` are empty for a reader who may not see them."""

    year: int
    office: str
    grade: str
    votes: tuple[tuple[str, int], ...]


def reported_years(mandates: Mandates) -> dict[int, set[int]]:
    """Mandate → years; the set is empty for a mandate with none. A report counts for all of a person's seats."""
    return _of_any_seat(mandates, [*REPORTED_YEARS.values(), _on_the_roster])


def _on_the_roster(mandates: Mandates) -> dict[int, set[int]]:
    years: dict[int, set[int]] = defaultdict(set)
    for mandate_id, year in PriorReport.objects.filter(mandate__in=mandates).values_list("mandate_id", "year"):
        years[mandate_id].add(year)
    return years


def _of_any_seat(
    mandates: Mandates, sources: Iterable[Callable[[Mandates], dict[int, set[int]]]]
) -> dict[int, set[int]]:
    counts_for = sharing_work(mandates if isinstance(mandates, QuerySet) else [mandate.pk for mandate in mandates])
    years: dict[int, set[int]] = defaultdict(set)
    for source in sources:
        for seat, heard in source(Mandate.objects.filter(pk__in=counts_for)).items():
            for mandate_id in counts_for[seat]:
                years[mandate_id] |= heard
    return years
