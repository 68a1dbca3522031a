"""Duty records counted by what they are, for statistics and duty files."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import cache, partial
from math import ceil

from django.db.models import QuerySet

from evaluation.base.roster.models import Congress
from evaluation.outcomes.points.counting import TWICE
from evaluation.outcomes.points.ledger.facts import YearEntries, done_in
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.rules import Line, Table
from evaluation.work.duty.kinds import OPENING_ITEM, SIGNED, Kind
from evaluation.work.duty.models import Record
from evaluation.work.duty.queries import WITHOUT_SEAT, Fact
from evaluation.work.duty.records.row_words import unmarked, without_listed
from evaluation.work.duty.states import Origin, RecordState

APART = (*SIGNED, Kind.HONOUR, Kind.BREACH)  # listed by themselves, or no work
WorkRow = tuple[int, str, str, str, int]  # year, kind, item, origin, number of records


def verified_records(records: QuerySet[Record]) -> QuerySet[Record]:
    return records.filter(state=RecordState.VERIFIED).exclude(item=OPENING_ITEM).exclude(WITHOUT_SEAT)


def _left(congress: Congress, mandate: int, year: int) -> dict[str, tuple[int, list[str]]]:
    """Of each entry: the quantity that repeats nothing, and the titles of what the rest repeats."""
    table = table_of(congress, year)
    done = done_in(congress, year, [mandate], table.rules)[mandate] if table else YearEntries([], {})
    return {
        entry.key: (
            0 if entry.role == TWICE else max(ceil(entry.quantity), 1),
            [done.titles[other.key] for other in done.repeated.get(entry.key, ())],
        )
        for entry in done.entries
    }


def once_each(congress: Congress, facts: Iterable[Fact]) -> Iterator[Fact]:
    """The facts as they are told: a ledger's row without what is on record already."""
    left_in = cache(partial(_left, congress))
    for fact in list(facts):
        # a report at a meeting is no duty record, so its row is the only one here
        if fact.origin != Origin.LEDGER or fact.kind == Kind.REPORT_TO_VOTERS:
            yield fact
            continue
        left, listed = left_in(fact.mandate_id, fact.day.year).get(fact.key, (fact.quantity, []))
        if left:
            yield replace(fact, quantity=min(fact.quantity, left), title=without_listed(unmarked(fact.title), listed))


def ledger_lines(congress: Congress) -> Callable[..., Line | None]:
    """A ledger's row goes by its item in the points table: of “视察、调研”, nobody has said which it was."""

    @cache
    def rules_of(year: int) -> Table | None:
        table = table_of(congress, year)
        return table.rules if table else None

    def line_of(year: int, kind: str, item: str, origin: str, role: str = "") -> Line | None:
        if origin == Origin.LEDGER and (rules := rules_of(year)):
            return rules.named(item) if item else rules.counting(kind, role)
        return None

    return line_of


def work_by_year(congress: Congress, rows: Iterable[WorkRow]) -> dict[int, Counter[str]]:
    counts: dict[int, Counter[str]] = defaultdict(Counter)
    line_of = ledger_lines(congress)
    for year, kind, item, origin, count in (row for row in rows if row[1] not in APART):
        line = line_of(year, kind, item, origin)
        counts[year][line.title if line else str(Kind(kind).label)] += count
    return counts
