"""A corrected ledger beside the duty records of the earlier ones: which rows differ, and whose points change."""

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from functools import cache
from sys import intern
from typing import NamedTuple

from django.db.models import Q
from django.utils.translation import gettext as _

from evaluation.base.core.models import AuditEvent
from evaluation.base.core.rounding import half_up
from evaluation.base.roster.importing.differences import ChangedTotal, Differences, Row
from evaluation.base.roster.importing.replacing import CHANGED_BY_HAND, History
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.lists import names_by_mandate
from evaluation.outcomes.points.counting import count
from evaluation.outcomes.points.importing.own_totals import ScoredRow
from evaluation.outcomes.points.ledger.entering import LedgerRow, Replaced
from evaluation.outcomes.points.ledger.facts import done_in
from evaluation.outcomes.points.ledger.posting import AT_ONCE
from evaluation.outcomes.points.ledger.titles import unmarked
from evaluation.outcomes.points.models import LedgerImport, SourceChoice
from evaluation.outcomes.points.queries import counted_mandates, rules_of
from evaluation.outcomes.points.rules import ZERO, Table
from evaluation.outcomes.points.wording import number
from evaluation.work.duty.kinds import OPENING_ITEM
from evaluation.work.duty.models import Decision, Record
from evaluation.work.duty.states import Origin, RecordState


class StoredRow(NamedTuple):
    """A duty record as a ledger's row. `imported`: the import that has it; `is_decided`: by somebody, since."""

    pk: int
    state: str
    row: LedgerRow
    imported: int
    is_decided: bool


def stored_rows(congress_id: int, history: History, years: Collection[int], *, balances: bool) -> Iterator[StoredRow]:
    """The records of these years and of the earlier imports. Those entered by hand belong to no import."""
    owners = {str(done.undo["import"]): owner for done, owner in history}
    now = {done.pk: owner for done, owner in history}
    passed = {
        int(pk): now[to] for done, _owner in history for pk, to in done.undo.get("passed", {}).items() if to in now
    }
    spanned = LedgerImport.objects.filter(congress=congress_id, pk__in=owners).values_list("years", flat=True)
    years = {*years, *(year for own in spanned for year in own)}
    records = Record.objects.filter(
        Q(item=OPENING_ITEM) if balances else ~Q(item=OPENING_ITEM),
        congress=congress_id,
        origin=Origin.LEDGER,
        day__range=(date(min(years), 1, 1), date(max(years), 12, 31)),
    ).exclude(state=RecordState.WITHDRAWN)
    decisions = Decision.objects.filter(record__in=records)
    refusals = {pk: (reason, why) for pk, reason, why in decisions.values_list("record", "reason", "words")}
    # the refusals that came with a ledger are decisions too, but only a person's are logged
    logged = AuditEvent.objects.filter(congress=congress_id, target_type="duty.record")
    decided = set(logged.filter(target_id__in=decisions.values("record")).values_list("target_id", flat=True))
    rows = records.order_by("pk").values_list(
        "pk",
        "state",
        "source",
        "mandate",
        "day",
        "kind",
        "item",
        "role",
        "quantity",
        "amount",
        "title",
        "checked_points",
        "own_points",
    )
    for pk, state, source, mandate, day, kind, item, role, quantity, amount, title, checked, own in rows.iterator():
        row = LedgerRow(
            mandate,
            intern(day.isoformat()),
            intern(kind),
            item,
            role,
            intern(str(quantity if amount is None else amount)),
            intern(title),
            "" if checked is None else str(checked),
            "" if own is None else str(own),
            *(refusals.get(pk, ()) if state == RecordState.NOT_COUNTED else ()),
        )
        imported = passed.get(pk, owners.get(source.split(":")[1], 0)) if source else 0
        yield StoredRow(pk, intern(state), row, imported, pk in decided or state == RecordState.DISPUTED)


class LedgerComparison:
    """Makes the rows to compare. Equal texts and numbers are shared, as a long ledger has few different ones."""

    def __init__(self, congress_id: int, rules: Table, key: Callable[[LedgerRow], Hashable]) -> None:
        self._rules, self._key, self._names = rules, key, names_by_mandate(congress_id)
        self._lines = {line.code: line for line in rules.lines}
        self._described, self._day = cache(self._describe), cache(date.fromisoformat)
        self._number = cache(lambda text: half_up(Decimal(text), 2) if text else None)

    def stored(self, record: StoredRow) -> Row:
        row = self._row(record.row, record)
        row.imported = record.imported
        if record.is_decided:  # a row of another day is not taken for it, and so left out
            row.stays, row.alike = str(CHANGED_BY_HAND), row.alike[:1]
        return row

    def listed(self, scored: ScoredRow) -> Row:
        return self._row(scored.row, scored)

    def _row(self, row: LedgerRow, source: object) -> Row:
        mandate, day, kind, item, role, quantity, title, checked, own, refused, why = row
        title = unmarked(title)
        values = day, role, self._number(quantity), title, self._number(checked), self._number(own), refused, why
        cells = self._day(day), title, *self._described(kind, item, role, quantity, checked, own, why, title)
        alike = (mandate, day, kind, item), (mandate, kind, item, title), (mandate, day, title)
        return Row(self._key(row), values, self._names[mandate], cells, source, alike)

    def _describe(self, *written: str) -> tuple[str, ...]:
        kind, item, role, quantity, checked, own, why, title = written
        line, amount = self._lines.get(item) or self._rules.counting(kind, role), Decimal(quantity)
        if item == OPENING_ITEM:
            return role, _points(amount)
        points = Decimal(checked) if checked else line.worth(role) * amount if line else ZERO
        return (
            line.title if line and line.title != title else "",
            role,
            f"×{number(amount)}" if amount != 1 else "",
            why or _points(points),
            f"{_('Own score')} {number(Decimal(own))}" if own else "",
        )


def _points(points: Decimal) -> str:
    return _("Points: %(points)s") % {"points": number(points)}


def replaced_by(differences: Differences, incoming: Sequence[ScoredRow]) -> tuple[Replaced, list[LedgerRow]]:
    """What becomes of the earlier records, and the rows to enter. A row with only another score keeps its record."""
    replaced = Replaced(withdrawn={}, rescored=[])
    kept, entered = set(), set()
    for before, after in differences.changed:
        old, new = before.source.row, after.source.row
        is_same = Decimal(old.quantity) == Decimal(new.quantity)
        if is_same and old._replace(quantity=new.quantity, checked=new.checked, own=new.own) == new:
            replaced["rescored"].append((before.source.pk, (old.checked, old.own), (new.checked, new.own)))
            kept.add(before.source.pk)
            entered.add(id(after.source))
    for row in differences.outgoing:
        if row.source.pk not in kept:
            replaced["withdrawn"].setdefault(row.source.state, []).append(row.source.pk)
    in_order = sorted(incoming, key=lambda scored: scored.place)
    return replaced, [scored.row for scored in in_order if id(scored) not in entered]


def changed_points(
    congress: Congress,
    outgoing: Sequence[StoredRow],
    incoming: Sequence[ScoredRow],
    choices: Sequence[SourceChoice] | None,
) -> list[ChangedTotal]:
    """Each deputy's points for the year, from all sources, where they change. `choices` are as in `done_in`."""
    years: dict[int, dict[int, list[ScoredRow]]] = defaultdict(dict)
    for row in (*(record.row for record in outgoing), *(scored.row for scored in incoming)):
        years[int(row.day[:4])][row.mandate] = []
    for choice in choices or ():
        if not choice.pk:  # the new ledger may cover other deputies or months
            years[choice.first_day.year] |= {mandate: [] for mandate in choice.mandates}
    for scored in incoming:
        years[int(scored.row.day[:4])][scored.row.mandate].append(scored)
    without, names, totals = {f"record:{record.pk}" for record in outgoing}, names_by_mandate(congress.pk), []
    for year, people in sorted(years.items()):
        held = counted_mandates(congress, year).values_list("pk", flat=True)
        rules, mandates = rules_of(congress, year), sorted(people.keys() & set(held))
        for start in range(0, len(mandates), AT_ONCE):
            batch = mandates[start : start + AT_ONCE]
            now = {pk: count(rules, done.entries).points for pk, done in done_in(congress, year, batch, rules).items()}
            unsaved = (scored.fact for pk in batch for scored in people[pk] if not scored.row.refused)
            for pk, done in done_in(congress, year, batch, rules, unsaved, without, choices).items():
                if (then := count(rules, done.entries).points) != now[pk]:
                    name = names[pk] + (f" {year}" if len(years) > 1 else "")
                    totals.append(ChangedTotal(name, number(now[pk]), number(then)))
    return totals
