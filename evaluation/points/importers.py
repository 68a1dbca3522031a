"""Importing a ledger and opening balances. Ledgers that are only tried are in `views.ledgers`."""

from collections import Counter
from datetime import date
from decimal import Decimal
from functools import cache
from typing import Any, cast

from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.text import format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.core.recording import event_day_error
from evaluation.core.texts import clean_text
from evaluation.duty.forms import READERS_OF_RECORDS
from evaluation.duty.kinds import OPENING_ITEM, Kind
from evaluation.duty.mandates import MandatesByName, span_of
from evaluation.duty.models import Record as DutyRecord
from evaluation.duty.states import Origin, RecordState
from evaluation.points.actions.ledgers import import_ledger, withdraw_ledger
from evaluation.points.appraised import too_late_for_appraisal
from evaluation.points.counting import ALL_SO_FAR, CENT, WORTHLESS
from evaluation.points.entering import LedgerRow, Meaning, meaning_of
from evaluation.points.errors import NoTable
from evaluation.points.kept_files import BALANCES, kept_ledger_layout
from evaluation.points.models import LedgerImport, Quarter
from evaluation.points.queries import table_of
from evaluation.points.rules import OPENING, Line
from evaluation.points.schemes import line_for
from evaluation.points.transitions import IMPORT_LEDGER
from evaluation.points.wording import number
from evaluation.roster.importing import ISSUED_SINCE, Importer, Saved, check_not_built_on
from evaluation.roster.models import Mandate, Membership, TableImport
from evaluation.roster.parsing.layouts import Layout
from evaluation.roster.parsing.records import Reading, Record

LONGEST_ROLE = 20
MOST_IN_A_ROW = 999


class LedgerImporter(Importer):
    """The target is the year whose table the items are matched with."""

    kind = "kept-ledger"
    button = gettext_lazy("Import ledger")
    caution = format_lazy(
        "{} {}",
        gettext_lazy("What the system already has for the same deputy, item and day counts only once."),
        READERS_OF_RECORDS,
    )

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        IMPORT_LEDGER.permit(by, by.congress)
        self.year, self.today = int(target[:4]), timezone.localdate()
        if (table := table_of(by.congress, self.year)) is None:
            raise NoTable(year=self.year)
        self.rules = table.rules
        self.rows: list[LedgerRow] = []
        self._checked: Reading | None = None
        self._meaning = cache(self._find_meaning)

    @property
    def layout(self) -> Layout:
        return kept_ledger_layout(self.rules, self.year)

    @property
    def memory(self) -> str:
        """What was matched when a ledger was tried is not asked again."""
        return "ledger"

    @property
    def back(self) -> str:
        return reverse("points", query={"year": self.year})

    @cached_property
    def people(self) -> MandatesByName:
        return MandatesByName.of(self.by.congress_id)

    def check(self, reading: Reading) -> None:
        self._checked, self.rows = reading, self._rows_in(reading)

    def save(self, reading: Reading) -> Saved:
        IMPORT_LEDGER.lock(self.by, self.by.congress)
        rows = self._unknown(self.rows if reading is self._checked else self._rows_in(reading))
        if not rows:
            return Saved(_("Nothing was added: every row had been imported before."))
        imported = import_ledger(congress=self.by.congress, rows=rows, by=self.by)
        return Saved(_("Rows taken into the points ledger: %(count)s.") % {"count": len(rows)}, {"import": imported.pk})

    def check_undo(self, done: TableImport) -> None:
        check_not_built_on(done, *_imported(done).years)

    def undo(self, done: TableImport) -> None:
        self.check_undo(done)
        withdraw_ledger(_imported(done), self.by)

    def _rows_in(self, reading: Reading) -> list[LedgerRow]:
        rows = [row for record in reading.records if (row := self._row(reading, record))]
        if repeated := len(rows) - len(self._unknown(rows)):
            reason = _("Rows that were imported before and are left out: %(count)s.") % {"count": repeated}
            reading.findings.warn("refused", 0, reason=reason)
        for year in sorted({int(row.day[:4]) for row in rows}):
            if reason := too_late_for_appraisal(self.by.congress_id, year):
                reading.findings.warn("refused", 0, reason=reason)
        return rows

    def _unknown(self, rows: list[LedgerRow]) -> list[LedgerRow]:
        """A ledger grows through the year, and is imported again with its old rows. A struck row stays struck."""
        days = [row.day for row in rows] or [self.today.isoformat()]
        earlier = DutyRecord.objects.filter(
            congress=self.by.congress_id, origin=Origin.LEDGER, day__range=(min(days), max(days))
        ).exclude(state=RecordState.WITHDRAWN)
        known = Counter(
            (mandate, day.isoformat(), kind, item, role, Decimal(quantity) if amount is None else amount)
            for mandate, day, kind, item, role, quantity, amount in earlier.values_list(
                "mandate", "day", "kind", "item", "role", "quantity", "amount"
            ).iterator()
        )
        unknown = []
        for row in rows:
            same = (row.mandate, row.day, row.kind, row.item, row.role, Decimal(row.quantity))
            known[same] -= 1
            if known[same] < 0:
                unknown.append(row)
        return unknown

    def _find_meaning(self, written: str, role: str) -> tuple[Line, Meaning]:
        line = cast("Line", line_for(self.rules, written, role))
        meaning = meaning_of(self.rules, line, role, written)
        return (line if meaning.item else self.rules.counting(meaning.kind, meaning.role) or line), meaning

    def _row(self, reading: Reading, record: Record) -> LedgerRow | None:
        values: dict[str, Any] = record.values
        name, day, item, quantity, role = (values[key] for key in ("name", "day", "item", "quantity", "role"))
        if error := event_day_error(day):
            _refuse(reading, record, "day", error)
            return None
        mandate = self._mandate(reading, record, day, day, "day") if name and day else None
        if mandate is None or None in (item, quantity, role):
            return None
        line, meaning = self._meaning(item, role[:LONGEST_ROLE])
        if line.granted:
            _refuse(reading, record, "item", _("Everybody has these points already. Leave the row out."))
            return None
        if not CENT <= quantity <= MOST_IN_A_ROW:
            _refuse(reading, record, "quantity", _("Enter a quantity between 0.01 and 999."))
            return None
        worth = 0 if role in WORTHLESS else line.worth(meaning.role) * quantity
        if values["points"] is not None and values["points"] != round(worth, 2) and not line.expected:
            both = {"own": number(values["points"]), "table": number(Decimal(worth))}
            reason = _("The ledger says %(own)s points. The table gives %(table)s, and that is what counts.") % both
            reading.findings.warn("refused", record.row, reading.word("points"), reason=reason)
        title = clean_text(str(values["note"] or reading.cell(f"cell:{record.row}:item") or line.title)[:120], 120)
        return LedgerRow(mandate.pk, day.isoformat(), *meaning, str(round(quantity, 2)), title)

    def _mandate(self, reading: Reading, record: Record, first: date, last: date, field: str) -> Mandate | None:
        name = str(record.values["name"])
        serving = self.people.serving(name, first, last)
        if len(serving) == 1:
            return serving[0]
        if serving or name not in self.people.names:
            reading.refuse_name(record, self.people.names)
            return None
        reason = _("%(name)s was not a deputy on %(day)s. Check the date, and the dates on the roster.")
        _refuse(reading, record, field, reason % {"name": name, "day": date_format(last)})
        return None


class BalancesImporter(LedgerImporter):
    """The target is a year, or the day of it up to which the balances cover everything."""

    kind = "balances"
    button = gettext_lazy("Import opening balances")
    caution = gettext_lazy("A deputy has one opening balance a year: the one that was imported last.")

    @property
    def layout(self) -> Layout:
        return BALANCES

    @property
    def memory(self) -> str:
        return self.kind

    def _unknown(self, rows: list[LedgerRow]) -> list[LedgerRow]:
        """A balance replaces the one before it, even if that brings an earlier figure back."""
        return rows

    def _row(self, reading: Reading, record: Record) -> LedgerRow | None:
        until = date.fromisoformat(self.target) if "-" in self.target else None
        first, last = date(self.year, 1, 1), until or min(date(self.year, 12, 31), self.today)
        mandate = self._mandate(reading, record, first, last, "name") if record.values["name"] else None
        if mandate is None or record.values["points"] is None:
            return None
        begins, ends = span_of(mandate, first, last)
        return LedgerRow(
            mandate.pk, (ends if until else begins).isoformat(), Kind.OTHER.value, OPENING_ITEM,
            ALL_SO_FAR if until else "", str(record.values["points"]), OPENING.title,
        )  # fmt: skip


def _imported(done: TableImport) -> LedgerImport:
    return LedgerImport.objects.defer("rows").get(congress=done.congress_id, pk=done.undo["import"])


def _refuse(reading: Reading, record: Record, field: str, reason: str) -> None:
    reading.findings.error("refused", record.row, reading.word(field), reason=reason, field=field)


def _quarter_published(done: TableImport, year: int) -> str:
    published = Quarter.objects.filter(congress=done.congress_id, year=year, published_at__gte=done.saved_at)
    if done.kind == "attendance" and published.exists():
        return _("Points for %(year)s have since been published.") % {"year": year}
    return ""


ISSUED_SINCE.append(_quarter_published)
