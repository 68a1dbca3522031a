"""Points and appraisals belong to a term and a year. The year of a change of term (换届) has two of each."""

from datetime import date, timedelta

from evaluation.base.roster.models import Mandate
from evaluation.work.duty.records.mandates import span_of


def months_served(mandate: Mandate, year: int) -> int:
    """Whole months of the year; 1 July to 31 December is six."""
    first, last = span_of(mandate, date(year, 1, 1), date(year, 12, 31))
    after = last + timedelta(days=1)
    return max((after.year - first.year) * 12 + after.month - first.month - (after.day < first.day), 0)
