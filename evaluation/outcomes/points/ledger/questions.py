"""What the office is asked about sources: the totals of both sides, and which choices lack an answer."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from evaluation.base.core import todos
from evaluation.base.roster.models import Congress
from evaluation.outcomes.points.ledger.entries import quantity_of
from evaluation.outcomes.points.ledger.facts import work_in
from evaluation.outcomes.points.ledger.sources import Sources, choices_in_force
from evaluation.outcomes.points.models import SourceChoice
from evaluation.outcomes.points.rules import ZERO, Line
from evaluation.outcomes.points.states import SetAside, Source
from evaluation.work.duty.queries import Fact
from evaluation.work.duty.states import Origin

AT_ONCE = 200  # deputies whose facts are read together


@dataclass(slots=True)
class Sides:
    """What the ledgers and the records have where a choice holds. `claims` are the records that deputies entered."""

    choice: SourceChoice
    line: Line
    in_ledger: Decimal = ZERO
    in_records: Decimal = ZERO
    claims: list[Fact] = field(default_factory=list)

    def add(self, fact: Fact) -> None:
        if fact.is_imported:
            self.in_ledger += quantity_of(fact, self.line)
        else:
            self.in_records += quantity_of(fact, self.line)
        if fact.origin == Origin.SELF:
            self.claims.append(fact)


def contested(
    congress: Congress,
    choices: Sequence[SourceChoice],
    unsaved: Iterable[Fact] = (),
    without: Collection[str] = (),
) -> list[Sides]:
    """Return both sides of those `choices` that cover any record, or have an answer that could be changed.

    `unsaved` and `without` are as in `done_in`.
    """
    sources, sides = Sources(congress.pk, (), choices), dict[int, Sides]()

    def add(facts: Iterable[Fact]) -> None:
        for fact in facts:
            if fact.key not in without and (choice := sources.choice_for(fact)):
                sides.setdefault(id(choice), Sides(choice, sources.line_of(choice))).add(fact)

    add(unsaved)
    for year in {choice.first_day.year for choice in choices}:
        mandates = sorted({pk for choice in choices if choice.first_day.year == year for pk in choice.mandates})
        for start in range(0, len(mandates), AT_ONCE):
            add(work_in(congress, year, mandates[start : start + AT_ONCE]))
    in_order = (sides.get(id(choice)) for choice in choices)
    return [both for both in in_order if both and (both.in_records or both.choice.source != Source.NOT_ASKED)]


def questions_of(congress: Congress, year: int) -> list[Sides]:
    """Return the questions of a year, answered or not."""
    return contested(congress, list(choices_in_force(congress.pk).filter(first_day__year=year)))


def choices_waited_for(congress_id: int, facts: Iterable[Fact]) -> set[int]:
    """Return the IDs of the choices whose answer one of these facts waits for."""
    sources = Sources(congress_id, ())
    chosen = ((sources.choice_for(fact), fact) for fact in (facts if sources.choices else ()))
    return {choice.pk for choice, fact in chosen if choice and sources.judge(fact)[1] == SetAside.WAITS}


def ask_about(choices: Collection[int]) -> None:
    """Give the office a to-do for each of these choices."""
    if choices:
        SourceChoice.objects.filter(pk__in=choices).update(is_asking=True)
        todos.refresh(SourceChoice, choices)


def ask_only_about(congress_id: int, year: int, choices: Collection[int]) -> None:
    """Give the office a to-do for each of these choices, and for no other of the year."""
    asking = SourceChoice.objects.filter(ledger__congress=congress_id, is_asking=True)
    of_year = asking.filter(first_day__range=(date(year, 1, 1), date(year, 12, 31)))
    if settled := list(of_year.exclude(pk__in=choices).values_list("pk", flat=True)):
        SourceChoice.objects.filter(pk__in=settled).update(is_asking=False)
        todos.refresh(SourceChoice, settled)
    ask_about(choices)
