"""Converts duty facts into entries for scoring."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cache

from django.db.models import Count, Q

from evaluation.base.roster.models import Congress
from evaluation.base.roster.seats.levels import sharing_work
from evaluation.outcomes.points.counting import OWN_JOB, REFUSED, Entry
from evaluation.outcomes.points.ledger.matching import without_repeats
from evaluation.outcomes.points.ledger.reports import REPORTED, reports_given
from evaluation.outcomes.points.rules import (
    AMONG_OTHERS,
    CO_SIGNER,
    FIRST_OF_SEVERAL,
    LEAD,
    ON_LEAVE,
    OPENING,
    Line,
    Table,
)
from evaluation.work.duty.kinds import OPENING_ITEM, Kind, Part
from evaluation.work.duty.models import Decision, Record
from evaluation.work.duty.queries import Fact, facts_of, verified
from evaluation.work.duty.records.row_words import is_sum, months_covered
from evaluation.work.duty.states import Origin, Reason, RecordState

ROLES = {Part.LEAD: LEAD, Part.CO_SIGNER: CO_SIGNER}  # the role names used in points tables
Counting = Callable[[str, str], Line | None]
Signers = Mapping[tuple[str, date, str], int]  # kind, day and title of a suggestion or motion → how many signed


@dataclass(frozen=True, slots=True)
class YearEntries:
    """What one deputy did in a year, with the titles by key. No line scores the `uncounted` facts.

    `repeated`: what each of a ledger's rows is taken for, wholly or in part.
    """

    entries: list[Entry]
    titles: dict[str, str]
    uncounted: list[Fact] = field(default_factory=list)
    repeated: dict[str, list[Entry]] = field(default_factory=dict)


def entry_of(
    fact: Fact, counting: Counting, *, worthless: str = "", line: Line | None = None, signers: int = 1
) -> Entry | None:
    """Convert a fact, or return None if no line scores its kind. `worthless` is the reason it scores zero, if any.

    `counting` is a cached `Table.counting`: there are millions of facts but only about thirty kinds. `line` is the one
    that the fact names itself.
    """
    role = fact.role or (ROLES.get(Part(fact.part), "") if fact.part else "")
    if line is None and not (fact.item and fact.kind == Kind.OTHER):
        line = counting(fact.kind, role)
    if line is None and fact.kind == Kind.SESSION_LEAVE:
        session = counting(Kind.SESSION, "")
        line, role = session if session and ON_LEAVE in session.by_role else None, ON_LEAVE
    if line is None:
        return None
    quantity = _quantity(fact, line)
    if signers > 1 and role == LEAD and FIRST_OF_SEVERAL in line.by_role:
        role = FIRST_OF_SEVERAL
    elif role == CO_SIGNER and AMONG_OTHERS in line.by_role:
        role, quantity = AMONG_OTHERS, quantity / max(signers - 1, 1)
    return Entry(line.code, fact.day, quantity, worthless or role, fact.key, None if worthless else fact.checked_points)


def _quantity(fact: Fact, line: Line) -> Decimal:
    """In the line's unit. A ledger states it so; an attendance has the length of its activity."""
    if fact.amount is not None:
        return fact.amount
    if line.unit == "item" and fact.opinions and Kind.OPINION_COLLECTED in line.counts:
        return Decimal(fact.opinions)
    if line.unit == "day" and fact.key.startswith("attendance:"):
        return Decimal(fact.half_days) / 2
    return Decimal(fact.quantity * (fact.half_days if line.unit == "half_day" else 1))


def done_in(
    congress: Congress,
    year: int,
    mandates: Collection[int],
    rules: Table,
    unsaved: Iterable[Fact] = (),
    without: Collection[str] = (),
) -> dict[int, YearEntries]:
    """Everything that these deputies did or claimed in the year, with the `unsaved` facts of a preview and
    `without` those of these keys.

    A deputy of two levels has the same work under both mandates, so a list takes `one_each`.
    """
    shared = sharing_work(mandates)
    held = list(shared)
    first, last, counting = date(year, 1, 1), date(year, 12, 31), cache(rules.counting)
    lines = {line.code: line for line in (*rules.lines, OPENING)}
    apart = [pair for pair in _openings_and_refused(first, last, held) if pair[0].key not in without]
    stored = [fact for fact in verified(congress, first, last, held) if fact.key not in without]
    unsaved = list(unsaved)
    openings = [fact for fact, worthless in apart if not worthless]
    reports = reports_given(congress.pk, year, held, recorded=(*stored, *openings, *unsaved))
    counted = (*stored, *reports, *openings, *unsaved)
    signers = _signers(congress, year) if any(AMONG_OTHERS in line.by_role for line in rules.lines) else {}
    years = {mandate: YearEntries([], {}) for mandate in mandates}
    second_hand: dict[int, dict[int, list[Entry]]] = defaultdict(lambda: defaultdict(list))
    facts = (*((fact, "") for fact in counted), *((fact, why) for fact, why in apart if why))
    for mandate, fact, worthless in ((pk, one, why) for one, why in facts for pk in shared[one.mandate_id]):
        done, signed_by = years[mandate], signers.get((fact.kind, fact.day, fact.title), 1)
        entry = entry_of(fact, counting, worthless=worthless, line=lines.get(fact.item), signers=signed_by)
        if entry is None:
            done.uncounted.extend([] if worthless else [fact])
            continue
        done.titles[fact.key] = fact.title
        may_repeat = fact.origin in {REPORTED, Origin.LEDGER} and not worthless and fact.item != OPENING_ITEM
        (second_hand[mandate][_turn(fact)] if may_repeat else done.entries).append(entry)
    for mandate, turns in second_hand.items():
        done = years[mandate]
        entries, repeated = without_repeats(done.entries, (turns[turn] for turn in sorted(turns)), done.titles, lines)
        years[mandate] = replace(done, entries=entries, repeated=repeated)
    return years


def _turn(fact: Fact) -> int:
    """Reports, then a ledger's rows, then its sums by the months that they name: each includes those before."""
    if fact.origin == REPORTED:
        return -1
    return months_covered(fact.title, fact.day) if is_sum(fact.title) else 0


def _signers(congress: Congress, year: int) -> Signers:
    signed = Record.objects.filter(congress=congress, day__year=year, state=RecordState.VERIFIED).exclude(part="")
    rows = signed.order_by().values_list("kind", "day", "title").annotate(Count("pk"))
    return {(kind, day, title): signers for kind, day, title, signers in rows}


def _openings_and_refused(first: date, last: date, mandates: Collection[int]) -> list[tuple[Fact, str]]:
    """Opening balances, and rejected claims with the reason why they score zero: they must not appear to be missing."""
    records = Record.objects.filter(mandate__in=mandates, day__range=(first, last))
    is_opening, is_refused = Q(item=OPENING_ITEM), Q(state=RecordState.NOT_COUNTED)
    decisions = Decision.objects.filter(record__in=records.filter(is_refused)).exclude(reason="").order_by("pk")
    reasons = {f"record:{record}": reason for record, reason in decisions.values_list("record", "reason")}
    wanted = records.filter((is_opening & Q(state=RecordState.VERIFIED)) | (~is_opening & is_refused))
    return [
        (fact, "" if fact.item == OPENING_ITEM else OWN_JOB if reasons.get(fact.key) == Reason.OWN_JOB else REFUSED)
        for fact in facts_of(wanted.order_by("pk"))
    ]
