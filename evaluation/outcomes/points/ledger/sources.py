"""Which of a deputy's work counts where a ledger and the records have the same item: the office has said so.

Every count of work goes through `Sources`. It reads stored answers, and compares no words and no days.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from math import ceil

from django.db.models import Exists, Q, QuerySet

from evaluation.base.roster.models import Congress, Mandate
from evaluation.outcomes.points.ledger.entries import Items
from evaluation.outcomes.points.models import CarriedCount, SourceChoice
from evaluation.outcomes.points.rules import Line
from evaluation.outcomes.points.states import ANSWERS, SetAside, Source
from evaluation.work.duty.queries import Fact
from evaluation.work.duty.states import Origin, RecordState


def choices_in_force(congress_id: int) -> QuerySet[SourceChoice]:
    """Return the choices of the ledgers that count, the earliest first."""
    counting = SourceChoice.objects.filter(ledger__counts_since__isnull=False, ledger__undone_at=None)
    return counting.filter(ledger__congress=congress_id, is_replaced=False).select_related("table")


class Sources:
    """Applies the office's choices to the facts of these mandates. A preview passes its own `choices`."""

    def __init__(
        self, congress_id: int, mandates: Collection[int], choices: Sequence[SourceChoice] | None = None
    ) -> None:
        self.choices = list(choices_in_force(congress_id) if choices is None else choices)
        self._mandates = mandates
        self._items: dict[int, Items] = {}
        self._places: dict[tuple[int, str], list[int]] = defaultdict(list)  # in `choices`, by table and line
        self._covered = [set(choice.mandates) for choice in self.choices]
        for place, choice in enumerate(self.choices):
            self._places[choice.table_id, choice.line].append(place)
            if choice.table_id not in self._items:
                self._items[choice.table_id] = Items(choice.table.rules)

    def line_of(self, choice: SourceChoice) -> Line:
        """Return the item that a choice is about. Only one that covers a fact is sure to have it."""
        return self._items[choice.table_id].by_code[choice.line]

    def choice_for(self, fact: Fact) -> SourceChoice | None:
        """Return the latest choice that covers the fact's deputy, item and day. Points entered by hand have none."""
        if not self.choices or (fact.origin == Origin.LEDGER and not fact.is_imported):
            return None
        covering = [
            place
            for table, items in self._items.items()
            if (line := items.line_of(fact))
            for place in self._places.get((table, line.code), ())
            if fact.mandate_id in self._covered[place] and self.choices[place].covers(fact.day)
        ]
        return self.choices[max(covering)] if covering else None

    def judge(self, fact: Fact) -> tuple[Fact, SetAside | None]:
        """Return the fact as it counts, and the reason if it does not count."""
        choice = self.choice_for(fact)
        if choice and (reason := _set_aside_by(choice, fact)):
            return fact, reason
        carried = self._carried.get(fact.key)
        if carried is None or (choice and choice.source in ANSWERS):
            return fact, None
        if carried.points is not None:
            fact = replace(fact, checked_points=carried.points)
        if carried.quantity:
            fact = replace(fact, amount=carried.quantity, quantity=ceil(carried.quantity))
        return fact, SetAside.REPEATS if carried.quantity == 0 else None

    def reasons_not_counted(self, facts: Iterable[Fact]) -> dict[str, str]:
        """Return, by their keys, why some of these facts do not count. Without any ledger they are not even read."""
        if not (self.choices or self._carried):
            return {}
        return {fact.key: str(set_aside.label) for fact, set_aside in map(self.judge, facts) if set_aside}

    @cached_property
    def _carried(self) -> dict[str, CarriedCount]:
        of_deputies = CarriedCount.objects.filter(row__mandate__deputy__mandates__in=self._mandates)
        return {carried.key: carried for carried in of_deputies.filter(row__state=RecordState.VERIFIED)}


def _set_aside_by(choice: SourceChoice, fact: Fact) -> SetAside | None:
    if fact.is_imported:
        return SetAside.RECORDS_COUNT if choice.source == Source.RECORDS else None
    if choice.source == Source.NOT_ASKED:
        return SetAside.WAITS
    if choice.source == Source.AS_BEFORE:
        return None if fact.key in choice.claims else SetAside.WAITS
    if choice.source != Source.LEDGER:
        return None
    if fact.origin == Origin.SELF and fact.key not in choice.claims:
        return SetAside.WAITS
    return None if choice.claims.get(fact.key) else SetAside.LEDGER_COUNTS


def counted(congress: Congress, facts: Iterable[Fact]) -> Iterator[Fact]:
    """Yield those of these facts that count."""
    if facts := list(facts):
        sources = Sources(congress.pk, {fact.mandate_id for fact in facts})
        yield from (fact for fact, set_aside in map(sources.judge, facts) if not set_aside)


def noting_ledgers(mandates: QuerySet[Mandate], congress_id: int) -> QuerySet[Mandate]:
    """Note on each mandate whether the office has any answer about a ledger, which saves `counted_of` two queries."""
    carried = CarriedCount.objects.filter(row__month__congress=congress_id)
    return mandates.annotate(has_ledgers=Q(Exists(choices_in_force(congress_id))) | Q(Exists(carried)))


def counted_of(mandate: Mandate, congress: Congress, facts: Iterable[Fact]) -> Iterable[Fact]:
    """Return those of one deputy's facts that count. The mandate may come from `noting_ledgers`."""
    return counted(congress, facts) if getattr(mandate, "has_ledgers", True) else facts


def reasons_not_counted(congress_id: int, facts: Iterable[Fact]) -> dict[str, str]:
    """Return, by their keys, why some of these facts do not count."""
    facts = list(facts)
    return Sources(congress_id, {fact.mandate_id for fact in facts}).reasons_not_counted(facts) if facts else {}
