"""The years in which deputies reported (已述职年度): what the roster says, and what later stages know."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Q, QuerySet

from evaluation.base.roster.hooks import REPORTED_YEARS
from evaluation.base.roster.models import Mandate, PriorReport
from evaluation.base.roster.seats.own_terms import Service, services

Mandates = Sequence[Mandate] | QuerySet[Mandate]


@dataclass(frozen=True, slots=True)
class ReportElsewhere:
    """A report that a lower office heard. `grade` and `votes` are empty for a reader who may not see them."""

    year: int
    office: str
    grade: str
    votes: tuple[tuple[str, int], ...]


def reported_years(mandates: Mandates, day: date | None = None) -> dict[int, set[int]]:
    """Return, by mandate ID, the years of the deputy's reports in the seat's own term; the set may be empty.

    A report counts for all of a person's seats. `day` chooses the term of a seat that has been held in two.
    """
    asked = mandates if isinstance(mandates, QuerySet) else [mandate.pk for mandate in mandates]
    return years_in_service(asked, services(asked, day))


def years_in_service(
    mandates: Collection[int] | QuerySet[Mandate], served: Mapping[int, Service]
) -> dict[int, set[int]]:
    """Return `reported_years` for a caller that has read the `services` of these mandates."""
    further_seats = {seat for service in served.values() for seat in service.seats}
    seats = Mandate.objects.filter(Q(pk__in=mandates) | Q(pk__in=further_seats))
    by_seat: dict[int, set[int]] = defaultdict(set)
    on_the_roster = PriorReport.objects.filter(mandate__in=seats).values_list("mandate", "year").order_by()
    for seat, year in on_the_roster.union(*(source(seats).order_by() for source in REPORTED_YEARS.values())):
        by_seat[seat].add(year)
    own = {seat: years for seat, years in by_seat.items() if seat not in further_seats}
    for mandate_id, service in served.items():
        if years := {year for seat in service.seats for year in by_seat[seat] if service.includes(year)}:
            own[mandate_id] = years
    return defaultdict(set, own)
