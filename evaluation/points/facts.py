"""Converts duty facts into entries for scoring."""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import cache

from evaluation.duty.kinds import Part
from evaluation.duty.models import Record
from evaluation.duty.queries import Fact, verified
from evaluation.duty.states import Reason, RecordState
from evaluation.points.counting import OWN_JOB, REFUSED, Entry
from evaluation.points.rules import Line, Table
from evaluation.roster.models import Congress

ROLES = {Part.LEAD: "领衔", Part.CO_SIGNER: "附议"}  # the role names used in points tables


@dataclass(frozen=True, slots=True)
class YearEntries:
    """What one deputy did in a year, with the titles by key."""

    entries: list[Entry]
    titles: dict[str, str]


def entry_of(fact: Fact, counting: Callable[[str, str], Line | None], *, worthless: str = "") -> Entry | None:
    """Convert a fact, or return None if no line scores its kind. `worthless` is the reason it scores zero, if any.

    `counting` is a cached `Table.counting`: there are millions of facts but only about thirty kinds.
    """
    role = ROLES.get(Part(fact.part), "") if fact.part else ""
    line = counting(fact.kind, role)
    if line is None:
        return None
    quantity = fact.quantity * (fact.half_days if line.unit == "half_day" else 1)
    return Entry(line.code, fact.day, Decimal(quantity), worthless or role, fact.key)


def done_in(congress: Congress, year: int, mandates: Collection[int], rules: Table) -> dict[int, YearEntries]:
    """Everything that these deputies did or claimed in the year."""
    first, last, counting = date(year, 1, 1), date(year, 12, 31), cache(rules.counting)
    found = {mandate: YearEntries([], {}) for mandate in mandates}
    counted = ((fact, "") for fact in verified(congress, first, last, mandates))
    for fact, worthless in (*counted, *_refused(first, last, mandates)):
        if entry := entry_of(fact, counting, worthless=worthless):
            found[fact.mandate_id].entries.append(entry)
            found[fact.mandate_id].titles[fact.key] = fact.title
    return found


def _refused(first: date, last: date, mandates: Collection[int]) -> Iterator[tuple[Fact, str]]:
    """Yield rejected claims. They are listed with zero points so that they do not appear to be missing."""
    refused = Record.objects.filter(mandate__in=mandates, day__range=(first, last), state=RecordState.NOT_COUNTED)
    for record in refused.prefetch_related("decisions"):
        fact = Fact(
            f"record:{record.pk}", record.mandate_id, record.kind, record.day, record.title,
            quantity=record.quantity, part=record.part,
        )  # fmt: skip
        reasons = [decision.reason for decision in record.decisions.all() if decision.reason]
        yield fact, OWN_JOB if reasons[-1:] == [Reason.OWN_JOB] else REFUSED
