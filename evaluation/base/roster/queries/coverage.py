"""Builds the coverage rule's input from the roster."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date

from django.db.models import F, QuerySet

from evaluation.base.roster.coverage import Candidate
from evaluation.base.roster.models import Mandate, Term
from evaluation.base.roster.seats.holding import not_ended

TERM_YEARS = 5  # 地方组织法: congresses of every level are elected for five years
LAST_MONTH_TO_START = 6  # house rule: who is elected after June first reports in the next year


def report_years(term: Term) -> tuple[int, int]:
    """The first and the last year of a term in which a deputy can report."""
    first = _first_year(term.started_on)
    return first, first + TERM_YEARS - 1


def coverage_candidates(
    term: Term,
    *,
    on: date,
    levels: Collection[str] = (),
    group_id: int | None = None,
    reported: Mapping[int, Collection[int]] | None = None,
    among: QuerySet[Mandate] | None = None,
    running_on: date | None = None,
) -> list[Candidate]:
    """The running mandates of a term for `coverage.propose(..., year=on.year)`; keys are those of mandates.

    `on` is a day on which the year's reports are heard: who is on leave then is deferred. `levels` are those that
    report by the plan (all when empty). `reported` adds, for a mandate, the years that stages after this one know
    of; what offices recorded before (已述职年度) is counted anyway. `among` narrows the mandates, which
    are those that run on `running_on`, today by default. One query.
    """
    mandates = Mandate.objects.filter(not_ended(running_on), term=term).select_related("group")
    mandates = mandates.order_by("group__order", "pk")
    if levels:
        mandates = mandates.filter(level__in=levels)
    if group_id is not None:
        mandates = mandates.filter(group_id=group_id)
    if among is not None:
        mandates = mandates.filter(pk__in=among)
    known = defaultdict(set, {key: set(years) for key, years in (reported or {}).items()})
    joined = mandates.annotate(prior=F("prior_reports__year"))  # a row for each year on record
    for mandate in joined:
        known[mandate.pk] |= {mandate.prior} - {None}
    rows = [(mandate, tuple(sorted(known[mandate.pk]))) for mandate in dict.fromkeys(joined)]
    first = min([report_years(term)[0], *(year for _mandate, years in rows for year in years)])
    return [_candidate(mandate, years, first, on, term) for mandate, years in rows]


def _candidate(mandate: Mandate, years: tuple[int, ...], first: int, on: date, term: Term) -> Candidate:
    later = mandate.started_on is not None and mandate.started_on > term.started_on
    away = mandate.leave_reason and (mandate.leave_until is None or mandate.leave_until >= on)
    return Candidate(
        key=mandate.pk,
        group=mandate.group.name if mandate.group else "",
        first_year=_first_year(mandate.started_on) if later and mandate.started_on else first,
        reported=years,
        leave=mandate.leave_reason if away else "",
    )


def _first_year(started_on: date) -> int:
    return started_on.year if started_on.month <= LAST_MONTH_TO_START else started_on.year + 1
