"""Duty records counted by what they are, for statistics and duty files."""

from collections import Counter
from collections.abc import Callable, Iterable
from functools import cache

from django.db.models import QuerySet

from evaluation.base.roster.models import Congress
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.rules import Line, Table
from evaluation.work.duty.kinds import OPENING_ITEM, SIGNED, DutyKind
from evaluation.work.duty.models import Record
from evaluation.work.duty.queries import WITHOUT_SEAT, Fact
from evaluation.work.duty.states import Origin, RecordState

APART = (*SIGNED, DutyKind.HONOUR, DutyKind.BREACH)  # listed by themselves, or no work


def verified_records(records: QuerySet[Record]) -> QuerySet[Record]:
    return records.filter(state=RecordState.VERIFIED).exclude(item=OPENING_ITEM).exclude(WITHOUT_SEAT)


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


def work_by_name(congress: Congress, facts: Iterable[Fact]) -> Counter[str]:
    """Count the facts of ordinary work by the name of their item or kind."""
    line_of = ledger_lines(congress)
    work = (fact for fact in facts if fact.kind not in APART)
    lines = ((line_of(fact.day.year, fact.kind, fact.item, fact.origin), fact.kind) for fact in work)
    return Counter(line.title if line else str(DutyKind(kind).label) for line, kind in lines)
