"""Duty records counted by what they are, for statistics and duty files."""

from collections import Counter, defaultdict

from django.db.models import Count, QuerySet

from evaluation.duty.kinds import Kind
from evaluation.duty.models import Record
from evaluation.duty.queries import other_work
from evaluation.duty.states import Origin
from evaluation.points.queries import table_of
from evaluation.roster.models import Congress


def work_by_year(congress: Congress, records: QuerySet[Record]) -> dict[int, Counter[str]]:
    """A ledger's row goes by its item in the points table: of “视察、调研”, nobody has said which it was."""
    rows = other_work(records).values_list("day__year", "kind", "item", "origin").annotate(Count("pk")).order_by("kind")
    tables = {year: table_of(congress, year) for year in {row[0] for row in rows}}
    rules = {year: table.rules for year, table in tables.items() if table}
    counts: dict[int, Counter[str]] = defaultdict(Counter)
    for year, kind, item, origin, count in rows:
        line = None
        if origin == Origin.LEDGER and year in rules:
            line = rules[year].named(item) if item else rules[year].counting(kind)
        counts[year][line.title if line else str(Kind(kind).label)] += count
    return counts
