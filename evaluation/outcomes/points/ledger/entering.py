"""Rows of a ledger become duty records, so that they are counted, shown and disputed like any other."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from datetime import date
from decimal import Decimal
from functools import cache, partial
from typing import Any, NamedTuple, NotRequired, TypedDict, cast

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from evaluation.outcomes.points.ledger.posting import lock_ledger
from evaluation.outcomes.points.models import LedgerImport, SourceChoice
from evaluation.outcomes.points.reach import KINDS
from evaluation.outcomes.points.rules import CO_SIGNER, LEAD, Line, Table
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.kinds import OPENING_ITEM, DutyKind, Part
from evaluation.work.duty.models import Decision, Record
from evaluation.work.duty.queries import Fact
from evaluation.work.duty.records.adding import month_of
from evaluation.work.duty.states import Origin, RecordState

AT_ONCE = 2_000  # rows in one transaction
MOST_WHOLE = 32_767  # that `Record.quantity` holds
PARTS = {LEAD: Part.LEAD, CO_SIGNER: Part.CO_SIGNER}


class Meaning(NamedTuple):
    """What an item and a role of a ledger are in a duty record."""

    kind: str
    item: str
    role: str


class LedgerRow(NamedTuple):
    """Plain values, so that it can wait as JSON. `refused` is a `Reason`, and `why` the ledger's words for it."""

    mandate: int
    day: str
    kind: str
    item: str
    role: str
    quantity: str
    title: str
    checked: str = ""
    own: str = ""
    refused: str = ""
    why: str = ""

    @property
    def columns(self) -> dict[str, Any]:
        """Of its duty record."""
        quantity = Decimal(self.quantity)
        is_whole = quantity == int(quantity) and 0 < quantity <= MOST_WHOLE and self.item != OPENING_ITEM
        return {
            "mandate_id": self.mandate,
            "day": date.fromisoformat(self.day),
            "kind": self.kind,
            "item": self.item,
            "role": self.role,
            "part": PARTS.get(self.role, ""),
            "title": self.title,
            "origin": Origin.LEDGER,
            "quantity": int(quantity) if is_whole else 1,
            "amount": None if is_whole else quantity,
            "checked_points": Decimal(self.checked) if self.checked else None,
            "own_points": Decimal(self.own) if self.own else None,
        }

    def as_fact(self, key: str) -> Fact:
        """Return the row as it will be counted once it is imported."""
        columns = self.columns
        del columns["own_points"]
        return Fact(key, **columns, is_imported=True)


class Replaced(TypedDict):
    """What a corrected ledger does to the records of earlier ones, at the moment when its own rows begin to count."""

    withdrawn: dict[str, list[int]]  # by the state that they had
    rescored: list[tuple[int, tuple[str, str], tuple[str, str]]]  # ID; `LedgerRow.checked` and `own` before and after
    choices: NotRequired[list[int]]  # the IDs of the earlier ledgers' choices of sources


def meaning_of(table: Table, line: Line, role: str = "", written: str = "") -> Meaning:
    """The record names the line only where its kind would not lead there, so that a later table can count it too."""
    kinds = [kind for kind in line.counts if kind in KINDS] or [DutyKind.OTHER.value]
    exact = (named.code for other in presets().values() if (named := other.named(written)))
    kind, role = next((code for code in exact if code in kinds), kinds[0]), role or line.role
    counted_by = table.counting(kind, role)
    is_for_role = counted_by is not None and role and counted_by.role == role and table.counting(kind) is line
    return Meaning(kind, "" if counted_by is line or is_for_role else line.code, role)


def records_of(imported: LedgerImport) -> QuerySet[Record]:
    return Record.objects.filter(congress=imported.congress_id, source__startswith=imported.source)


def enter_rows(imported: LedgerImport, progress: Callable[[int, int], object] = lambda _done, _of: None) -> None:
    """Write the records in batches as withdrawn, then let all count at once. Safe to repeat after a crash."""
    month = cache(partial(month_of, imported.congress))
    for start in range(0, len(imported.rows), AT_ONCE):
        batch = [LedgerRow(*row).columns for row in imported.rows[start : start + AT_ONCE]]
        records = [
            Record(
                congress_id=imported.congress_id,
                month_id=month(columns["day"].replace(day=1)).pk,
                source=f"{imported.source}{number}",
                state=RecordState.WITHDRAWN,
                **columns,
            )
            for number, columns in enumerate(batch, start)
        ]
        if not records_of(imported).filter(source=records[0].source).exists():
            Record.objects.bulk_create(records)
        progress(start + len(batch), len(imported.rows))
    with transaction.atomic():
        lock_ledger(imported.congress)
        waiting = LedgerImport.objects.filter(pk=imported.pk, counts_since=None, undone_at=None)
        if waiting.update(counts_since=timezone.now(), rows=[]):
            records_of(imported).update(state=RecordState.VERIFIED)
            _refuse_claims(imported)
            set_replaced(imported.replaces)


def set_replaced(replaced: Replaced | None, *, undo: bool = False) -> None:
    """A record that somebody has decided on in the meantime stays as it is."""
    if replaced is None:
        return
    SourceChoice.objects.filter(pk__in=replaced.get("choices", ())).update(is_replaced=not undo)
    for state, keys in replaced["withdrawn"].items():
        before, after = (RecordState.WITHDRAWN.value, state) if undo else (state, RecordState.WITHDRAWN.value)
        for records in _in_batches(keys):
            records.filter(state=before).update(state=after)
    by_scores = defaultdict(list)
    for pk, old, new in replaced["rescored"]:
        by_scores[tuple(old if undo else new)].append(pk)
    for (checked, own), keys in by_scores.items():
        for records in _in_batches(keys):
            records.update(checked_points=checked or None, own_points=own or None)


def _in_batches(keys: list[int]) -> Iterator[QuerySet[Record]]:
    return (Record.objects.filter(pk__in=keys[start : start + AT_ONCE]) for start in range(0, len(keys), AT_ONCE))


def _refuse_claims(imported: LedgerImport) -> None:
    """What the office refused in its ledger is kept with its reason, and counts nowhere."""
    rows = {f"{imported.source}{number}": LedgerRow(*row) for number, row in enumerate(imported.rows)}
    refused = [source for source, row in rows.items() if row.refused]
    for start in range(0, len(refused), AT_ONCE):
        records = Record.objects.filter(source__in=refused[start : start + AT_ONCE])
        Decision.objects.bulk_create(
            Decision(
                record_id=pk,
                by_id=cast("int", imported.by_id),
                state_before=RecordState.VERIFIED,
                state_after=RecordState.NOT_COUNTED,
                reason=rows[str(source)].refused,
                words=rows[str(source)].why,
            )
            for pk, source in records.values_list("pk", "source")
        )
        records.update(state=RecordState.NOT_COUNTED)
