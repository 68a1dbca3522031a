"""The years in which deputies reported (已述职年度): what the roster says, and what later stages know."""

from collections import defaultdict
from collections.abc import Callable, Sequence

from django.db.models import QuerySet

from evaluation.roster.models import Mandate, PriorReport

Mandates = Sequence[Mandate] | QuerySet[Mandate]
# a later stage adds its own when the site starts: it gives the years by mandate
SOURCES: list[Callable[[Mandates], dict[int, set[int]]]] = []


def reported_years(mandates: Mandates) -> dict[int, set[int]]:
    """Mandate → years; the set is empty for a mandate with none."""
    years: dict[int, set[int]] = defaultdict(set)
    for mandate_id, year in PriorReport.objects.filter(mandate__in=mandates).values_list("mandate_id", "year"):
        years[mandate_id].add(year)
    for source in SOURCES:
        for mandate_id, heard in source(mandates).items():
            years[mandate_id] |= heard
    return years
