"""Reads a deputy's history of duty reports: those made here, those imported, and those in a lower office's return.

Each of the three is a `ReportSource`. `reports_of` returns the reports with their votes and grades. `reported_years`
reads the same rows, but returns only their years.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet, Value

from evaluation.base.roster.hooks import REPORT_SOURCES
from evaluation.base.roster.models import Mandate, Membership, PriorReport
from evaluation.base.roster.seats.own_terms import Service, services

Mandates = Collection[int] | QuerySet[Mandate]
Votes = tuple[tuple[str, int], ...]
ABSTAINED, INVALID = "弃权", "无效"  # column headings in an imported list


class Origin(StrEnum):
    """Where a report is recorded. If several rows describe one report, the origin listed first here is preferred."""

    HELD = "held"
    RETURNED = "returned"
    IMPORTED = "imported"


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """The result of a report. `votes` leaves out abstentions and invalid votes; `voters` is None if unknown."""

    grade: str = ""
    votes: Votes = ()
    voters: int | None = None
    abstained: int = 0
    invalid: int = 0
    base: int = 0  # the denominator of vote shares under its plan's rule; 0 for a result from a file
    record: Any = None  # the `Result` of a report that was held here; the `PriorReport` of an imported one

    @property
    def unaccounted(self) -> int:
        """Return the number of voters who appear in no column of the imported file. They count as abstaining."""
        cast = sum(count for _grade, count in self.votes) + self.abstained + self.invalid
        return max((self.voters or 0) - cast, 0)

    @property
    def rate_base(self) -> int:
        """Return the denominator of vote shares: `base`, or else the number of all who voted."""
        return (
            self.base or sum(count for _grade, count in self.votes) + self.abstained + self.invalid + self.unaccounted
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """One duty report, from any source.

    `row_id` is the ID of its assessment, of its confirmed row in a return, or of its `PriorReport`. For a report made
    here, `first_day` is the day of its first meeting, and `day` that of the meeting that rated it.

    `is_rated` is true if it has votes or a grade, even if `outcome` is None because the reader may not see them.

    `office` names the lower office whose return has it. `is_listed` is true if it is in the office's list of earlier
    reports, and not only on a roster. `further` holds the other rows that describe the same report.

    `is_second` is true if the deputy reported again after a poor result of the same year.
    """

    origin: Origin
    row_id: int
    mandate_id: int
    deputy_id: int
    year: int
    day: date | None = None
    first_day: date | None = None
    is_rated: bool = False
    outcome: Outcome | None = None
    office: str = ""
    is_listed: bool = False
    is_second: bool = False
    further: tuple[Report, ...] = ()

    @property
    def rows(self) -> tuple[Report, ...]:
        """Return the report itself and the other rows about it."""
        return self, *self.further


class ReportSource(NamedTuple):
    """One source of reports.

    `rows` returns all its rows, each with a `mandate` and the annotation `report_year`. `read` turns some of those rows
    into `Report` objects for a given reader.
    """

    rows: Callable[[], QuerySet[Any]]
    read: Callable[[QuerySet[Any], Membership | None], Iterable[Report]]


def reports_of(
    mandates: Mandates, reader: Membership | None, years: Collection[int] | None = None, *, with_second: bool = False
) -> list[Report]:
    """Return the reports of these mandates, sorted by deputy, year and day, with a fixed number of queries.

    A report has its outcome only if `reader` may see it. With `reader=None` all reports have one, so pass None only for
    calculations that display no outcome.

    A second report, given after a poor result of the same year, is left out unless `with_second` is true. A deputy's
    history shows it, but no figure, point or mark counts it.
    """
    origins = {origin for _seat, _year, origin in _years_and_origins(mandates, years)}
    by_year: dict[tuple[int, int], list[Report]] = defaultdict(list)
    for origin in origins:
        for row in REPORT_SOURCES[origin].read(_rows_of(origin, mandates, years), reader):
            if with_second or not row.is_second:
                by_year[row.deputy_id, row.year].append(row)
    return [report for key in sorted(by_year) for report in _merge_rows(by_year[key])]


def is_one_report(day: date | None, other_day: date | None) -> bool:
    """Return whether two rows of one deputy and year describe the same report. They do unless their days differ."""
    return day is None or other_day is None or day == other_day


def _merge_rows(rows: Sequence[Report]) -> Iterator[Report]:
    """Merge one deputy's rows of one year into a report for each day. A row without a day joins the first report."""
    days = sorted({row.day for row in rows if row.day})
    by_day: dict[date | None, list[Report]] = {day: [] for day in days} or {None: []}
    for row in sorted(rows, key=_precedence):
        by_day[row.day or next(iter(by_day))].append(row)
    for day, (preferred, *further) in by_day.items():
        yield replace(preferred, day=day, further=tuple(further))


def _precedence(row: Report) -> tuple[bool, int, bool, int]:
    """Return a sort key that puts the preferred row first: one with a result, then by origin, then the latest."""
    return not row.is_rated, list(Origin).index(row.origin), not row.is_listed, -row.row_id


def _rows_of(origin: Origin, mandates: Mandates, years: Collection[int] | None) -> QuerySet[Any]:
    rows = REPORT_SOURCES[origin].rows().filter(mandate__in=mandates).order_by()
    return rows if years is None else rows.filter(report_year__in=years)


def _years_and_origins(mandates: Mandates, years: Collection[int] | None = None) -> Iterable[tuple[int, int, Origin]]:
    """Return mandate ID, year and origin of the rows of all sources, with one query."""
    first, *others = (
        _rows_of(origin, mandates, years).values_list("mandate", "report_year", Value(origin.value))
        for origin in Origin
    )
    return [(seat, year, Origin(origin)) for seat, year, origin in first.union(*others).order_by()]


def reported_years(mandates: Sequence[Mandate] | QuerySet[Mandate], day: date | None = None) -> dict[int, set[int]]:
    """Return, by mandate ID, the years of the deputy's reports in the seat's own term; the set may be empty.

    A report counts for all of a person's seats. `day` chooses the term of a seat that has been held in two.
    """
    asked = mandates if isinstance(mandates, QuerySet) else [mandate.pk for mandate in mandates]
    return years_in_service(asked, services(asked, day))


def years_in_service(mandates: Mandates, served: Mapping[int, Service]) -> dict[int, set[int]]:
    """Return the same as `reported_years`, for a caller that has already loaded the mandates' `services`."""
    further_seats = {seat for service in served.values() for seat in service.seats}
    seats = Mandate.objects.filter(Q(pk__in=mandates) | Q(pk__in=further_seats))
    return years_covered(((seat, year) for seat, year, _origin in _years_and_origins(seats)), served)


def years_covered(rows: Iterable[tuple[int, int]], served: Mapping[int, Service]) -> dict[int, set[int]]:
    """Return the same as `reported_years`, for a caller that already has the reports as (mandate ID, year) pairs."""
    further_seats = {seat for service in served.values() for seat in service.seats}
    by_seat: dict[int, set[int]] = defaultdict(set)
    for seat, year in rows:
        by_seat[seat].add(year)
    own = {seat: years for seat, years in by_seat.items() if seat not in further_seats}
    for mandate_id, service in served.items():
        if years := {year for seat in service.seats for year in by_seat[seat] if service.includes(year)}:
            own[mandate_id] = years
    return defaultdict(set, own)


def outcome_of(prior: PriorReport) -> Outcome:
    """Return the outcome of an imported report."""
    counts = dict(prior.votes)
    abstained, invalid = counts.pop(ABSTAINED, 0), counts.pop(INVALID, 0)
    votes = tuple(counts.items())
    return Outcome(
        grade=prior.grade, votes=votes, voters=prior.voters, abstained=abstained, invalid=invalid, record=prior
    )


def grades_imported(congress_id: int, year: int) -> set[str]:
    """Return all grades that have votes in a year's imported reports. A single row omits its empty grades."""
    rows = PriorReport.objects.filter(mandate__term__congress=congress_id, year=year).order_by()
    headings = {grade for votes in rows.values_list("votes", flat=True).distinct() for grade, _count in votes}
    return headings - {ABSTAINED, INVALID}
