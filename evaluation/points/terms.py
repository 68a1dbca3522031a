"""Points and appraisals belong to a term and a year. The year of a change of term (换届) has two of each."""

from datetime import date, timedelta

from evaluation.duty.mandates import span_of
from evaluation.roster.models import Mandate, Term


def terms_between(congress_id: int, first: date, last: date, *, since: date | None = None) -> list[Term]:
    """The terms that ran on any of these days. The one with most days (from `since`, if given) comes first."""
    terms = Term.objects.filter(congress=congress_id, started_on__lte=last).exclude(ended_on__lt=first)
    return sorted(terms, key=lambda term: max(term.started_on, since or first) - min(term.ended_on or last, last))


def terms_in(congress_id: int, year: int) -> list[Term]:
    return terms_between(congress_id, date(year, 1, 1), date(year, 12, 31))


def months_served(mandate: Mandate, year: int) -> int:
    """Whole months of the year; 1 July to 31 December is six."""
    first, last = span_of(mandate, date(year, 1, 1), date(year, 12, 31))
    after = last + timedelta(days=1)
    return max((after.year - first.year) * 12 + after.month - first.month - (after.day < first.day), 0)
