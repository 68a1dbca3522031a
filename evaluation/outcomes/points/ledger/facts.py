"""Converts duty facts into entries for scoring."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from django.db.models import Count, Q

from evaluation.base.roster.models import Congress
from evaluation.base.roster.seats.levels import sharing_work
from evaluation.outcomes.points.counting import OWN_JOB, REFUSED, TWICE, Entry
from evaluation.outcomes.points.ledger.entries import Items
from evaluation.outcomes.points.ledger.reports import reports_given
from evaluation.outcomes.points.ledger.sources import Sources
from evaluation.outcomes.points.models import SourceChoice
from evaluation.outcomes.points.rules import (
    AMONG_OTHERS,
    Table,
)
from evaluation.outcomes.points.states import SetAside
from evaluation.work.duty.kinds import OPENING_ITEM
from evaluation.work.duty.models import Decision, Record
from evaluation.work.duty.queries import Fact, facts_of, verified
from evaluation.work.duty.states import Reason, RecordState

Signers = Mapping[tuple[str, date, str], int]  # kind, day and title of a suggestion or motion → how many signed


@dataclass(frozen=True, slots=True)
class YearEntries:
    """What one deputy did in a year, with the titles by key. No line scores the `uncounted` facts.

    Another source counts in place of those `set_aside`. `asking` has the IDs of the choices that some of them wait for.
    """

    entries: list[Entry]
    titles: dict[str, str]
    uncounted: list[Fact] = field(default_factory=list)
    set_aside: list[tuple[Fact, SetAside]] = field(default_factory=list)
    asking: set[int] = field(default_factory=set)


def work_in(congress: Congress, year: int, mandates: Collection[int], openings: Iterable[Fact] = ()) -> list[Fact]:
    """Return the verified work of a year and its reports, from all sources. `openings` may include a report."""
    stored = list(verified(congress, date(year, 1, 1), date(year, 12, 31), mandates))
    return [*stored, *reports_given(congress.pk, year, mandates, recorded=(*stored, *openings))]


def done_in(
    congress: Congress,
    year: int,
    mandates: Collection[int],
    rules: Table,
    unsaved: Iterable[Fact] = (),
    without: Collection[str] = (),
    choices: Sequence[SourceChoice] | None = None,
) -> dict[int, YearEntries]:
    """Everything that these deputies did or claimed in the year, as the office's choices of sources count it.

    A preview adds its `unsaved` facts, goes `without` those of these keys, and passes the `choices` that would hold.
    A deputy of two levels has the same work under both mandates, so a list takes `one_each`.
    """
    shared = sharing_work(mandates)
    held = list(shared)
    items, sources = Items(rules), Sources(congress.pk, held, choices)
    apart = _openings_and_refused(date(year, 1, 1), date(year, 12, 31), held)
    unsaved = list(unsaved)
    openings = [fact for fact, worthless in apart if not worthless and fact.key not in without]
    work = work_in(congress, year, held, (*openings, *unsaved))
    signers = _signers(congress, year) if any(AMONG_OTHERS in line.by_role for line in rules.lines) else {}
    years = {mandate: YearEntries([], {}) for mandate in mandates}
    # The unsaved facts come last, because the last opening balance prevails.
    for recorded, worthless in (*((fact, "") for fact in work), *apart, *((fact, "") for fact in unsaved)):
        if recorded.key in without:
            continue
        fact, set_aside = (recorded, None) if worthless else sources.judge(recorded)
        signed_by = signers.get((fact.kind, fact.day, fact.title), 1)
        entry = items.entry_of(fact, worthless=worthless, signers=signed_by)
        if entry and set_aside == SetAside.REPEATS:  # it keeps its entry, which may have a part of the ledger's score
            entry, set_aside = replace(entry, role=TWICE), None
        for done in (years[mandate] for mandate in shared[fact.mandate_id]):
            if set_aside:
                done.set_aside.append((fact, set_aside))
            elif entry:
                done.entries.append(entry)
                done.titles[fact.key] = fact.title
            elif not worthless:
                done.uncounted.append(fact)
            if set_aside == SetAside.WAITS and (choice := sources.choice_for(fact)):
                done.asking.add(choice.pk)
    return years


def _signers(congress: Congress, year: int) -> Signers:
    signed = Record.objects.filter(congress=congress, day__year=year, state=RecordState.VERIFIED).exclude(part="")
    rows = signed.order_by().values_list("kind", "day", "title").annotate(Count("pk"))
    return {(kind, day, title): signers for kind, day, title, signers in rows}


def _openings_and_refused(first: date, last: date, mandates: Collection[int]) -> list[tuple[Fact, str]]:
    """Opening balances, and rejected claims with the reason why they score zero: they must not appear to be missing."""
    records = Record.objects.filter(mandate__in=mandates, day__range=(first, last))
    is_opening, is_refused = Q(item=OPENING_ITEM), Q(state=RecordState.NOT_COUNTED)
    decisions = Decision.objects.filter(record__in=records.filter(is_refused)).exclude(reason="").order_by("pk")
    wanted = records.filter((is_opening & Q(state=RecordState.VERIFIED)) | (~is_opening & is_refused))
    if not (facts := list(facts_of(wanted.order_by("pk")))):
        return []
    reasons = {f"record:{record}": reason for record, reason in decisions.values_list("record", "reason")}
    return [
        (fact, "" if fact.item == OPENING_ITEM else OWN_JOB if reasons.get(fact.key) == Reason.OWN_JOB else REFUSED)
        for fact in facts
    ]
