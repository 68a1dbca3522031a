"""Importing a ledger and opening balances. Ledgers that are only tried are in `views.ledgers`."""

import re
from collections import defaultdict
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
from evaluation.core.wording import join_words
from evaluation.duty.forms import READERS_OF_RECORDS
from evaluation.duty.kinds import OPENING_ITEM, Kind
from evaluation.duty.mandates import MandatesByName, span_of
from evaluation.duty.models import Record as DutyRecord
from evaluation.duty.states import Origin, Reason, RecordState
from evaluation.points.actions.ledgers import import_ledger, withdraw_ledger
from evaluation.points.appraised import too_late_for_appraisal
from evaluation.points.counting import ALL_SO_FAR, CENT, WORTHLESS
from evaluation.points.entering import LedgerRow, Meaning, meaning_of, records_of
from evaluation.points.errors import NoTable
from evaluation.points.kept_files import BALANCES, kept_ledger_layout
from evaluation.points.models import LedgerImport, Quarter
from evaluation.points.own_totals import OwnTotals, ScoredRow, Stored
from evaluation.points.presenters.quarters import title_of
from evaluation.points.queries import table_of
from evaluation.points.rules import OPENING, Line
from evaluation.points.schemes import line_for
from evaluation.points.transitions import IMPORT_LEDGER
from evaluation.roster.errors import ImportBuiltOn
from evaluation.roster.importing import ISSUED_SINCE, Importer, Saved, check_not_built_on
from evaluation.roster.models import Mandate, Membership, TableImport
from evaluation.roster.parsing.layouts import Layout
from evaluation.roster.parsing.records import Reading, Record

LONGEST_ROLE = 20
MOST_CHANGED = 20  # rows named
MOST_IN_A_ROW = 999
WHOSE_FIGURES, OF_LEDGER, OF_TABLE = "value:figures:分值:", "以台账为准", "以积分表为准"
REASONS = {
    "(?<!非)(?<!不[是属])本职": Reason.OWN_JOB,
    "重复": Reason.TWICE,
    "(?:无|缺少?|没有)佐证": Reason.NO_EVIDENCE,
}


class LedgerImporter(Importer):
    """The target is the year whose table the items are matched with."""

    kind = "kept-ledger"
    button = gettext_lazy("Import ledger")
    caution = format_lazy(
        "{} {}",
        gettext_lazy("What the system already has for the same deputy, item and day counts only once."),
        READERS_OF_RECORDS,
    )
    instead_of_undoing = gettext_lazy(
        "To change a row, open its record under “Duty entries”, select “Delete entry” and import the corrected ledger."
    )

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        IMPORT_LEDGER.permit(by, by.congress)
        self.year, self.today = int(target[:4]), timezone.localdate()
        if (table := table_of(by.congress, self.year)) is None:
            raise NoTable(year=self.year)
        self.rules = table.rules
        self.rows: list[ScoredRow] = []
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
        check_not_built_on(done, *_imported(done).years, now=str(self.instead_of_undoing))

    def doubts_about_undoing(self, done: TableImport) -> list[str]:
        imported = _imported(done)
        since = Quarter.objects.filter(
            congress=done.congress_id, year__in=imported.years, published_at__gte=done.saved_at
        )
        counted = records_of(imported).filter(state=RecordState.VERIFIED)
        doubt = _("%(quarter)s was published with points from this import. The published sheet keeps them.")
        return [
            doubt % {"quarter": title_of(quarter)}
            for quarter in since
            if counted.filter(day__year=quarter.year, day__lte=quarter.last_day).exists()
        ]

    def undo(self, done: TableImport) -> None:
        self.check_undo(done)
        withdraw_ledger(_imported(done), self.by)

    def _rows_in(self, reading: Reading) -> list[ScoredRow]:
        rows = [self._scored(reading, record, row) for record in reading.records if (row := self._row(reading, record))]
        if repeated := len(rows) - len(self._unknown(rows)):
            reason = _("Rows that were imported before and are left out: %(count)s.") % {"count": repeated}
            reading.findings.warn("refused", 0, reason=reason)
        if refused := sum(bool(each.row.refused) for each in rows if each.is_new):
            reason = _("Rows that are kept as refused claims and count nowhere: %(count)s.") % {"count": refused}
            reading.findings.warn("refused", 0, reason=reason)
        for year in sorted({int(each.row.day[:4]) for each in rows}):
            if reason := too_late_for_appraisal(self.by.congress_id, year):
                reading.findings.warn("refused", 0, reason=reason)
        if not reading.errors and any(each.points is not None or each.total is not None for each in rows):
            self._compare(reading, rows)
        return rows

    def _scored(self, reading: Reading, record: Record, row: LedgerRow) -> ScoredRow:
        values: dict[str, Any] = record.values
        is_inferred = not reading.cell(f"cell:{record.row}:quantity")
        return ScoredRow(
            record.row, values["name"], row, values["points"], values["total"], is_count_inferred=is_inferred
        )

    def _compare(self, reading: Reading, rows: list[ScoredRow]) -> None:
        """Where the table would score rows otherwise, the office says once whose figures count."""
        chosen = reading.findings.answers.get(WHOSE_FIGURES)
        for each in rows if chosen == OF_LEDGER else ():
            if each.points is not None and not each.row.refused:
                each.row = each.row._replace(checked=str(each.points))
        compared = OwnTotals(self.by.congress, self.rules, rows, reading.findings)
        reading.totals[:] = compared.totals
        if changed := compared.changed:
            reason = _(
                "These rows were imported before and keep their points: %(rows)s. To change one, open its record "
                "under “Duty entries”, select “Delete entry” and import this ledger again."
            )
            rows_named = join_words(changed[:MOST_CHANGED]) + "…" * (len(changed) > MOST_CHANGED)
            reading.findings.warn("refused", 0, reason=reason % {"rows": rows_named})
        if compared.differing and chosen not in {OF_LEDGER, OF_TABLE}:
            reason = _("Rows that the points table scores otherwise than your ledger: %(count)s. Whose figures count?")
            reading.findings.error(
                "refused", 0, reason=reason % {"count": compared.differing}, question=WHOSE_FIGURES,
                choices=f"{OF_LEDGER}\n{OF_TABLE}",
            )  # fmt: skip

    def _unknown(self, rows: list[ScoredRow]) -> list[LedgerRow]:
        """A ledger grows through the year, and is imported again with its old rows. A struck row stays struck."""
        days = [each.row.day for each in rows] or [self.today.isoformat()]
        earlier = DutyRecord.objects.filter(
            congress=self.by.congress_id, origin=Origin.LEDGER, day__range=(min(days), max(days))
        ).exclude(state=RecordState.WITHDRAWN)
        known: defaultdict[tuple[object, ...], list[Stored]] = defaultdict(list)
        columns = "pk", "checked_points", "mandate", "day", "kind", "item", "role", "quantity", "amount"
        for pk, checked, mandate, day, *what, quantity, amount in (
            earlier.order_by("pk").values_list(*columns).iterator()
        ):
            key = mandate, day.isoformat(), *what, Decimal(quantity) if amount is None else amount
            known[key].append(Stored(f"record:{pk}", checked))
        for each in rows:
            row = each.row
            # earlier releases took no quantity from a row's words
            quantities = (Decimal(row.quantity), *([Decimal(1)] if each.is_count_inferred else []))
            keys = ((row.mandate, row.day, row.kind, row.item, row.role, quantity) for quantity in quantities)
            each.stored = next((known[key].pop(0) for key in keys if known[key]), None)
            each.is_new = each.stored is None
        return [each.row for each in rows if each.is_new]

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
        title = clean_text(str(values["note"] or reading.cell(f"cell:{record.row}:item") or line.title)[:120], 120)
        own = "" if values["own"] is None else str(values["own"])
        row = LedgerRow(mandate.pk, day.isoformat(), *meaning, str(round(quantity, 2)), title, own=own)
        if role not in WORTHLESS and (values["points"] != 0 or line.worth(meaning.role) <= 0):
            return row
        said = f"{role} {values['verdict']} {values['note']}"
        reason = next((reason for words, reason in REASONS.items() if re.search(words, said)), Reason.OTHER)
        return row._replace(refused=reason.value, why=clean_text(values["verdict"][:300], 300) or "台账中未予计分")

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
    instead_of_undoing = ImportBuiltOn.now

    @property
    def layout(self) -> Layout:
        return BALANCES

    @property
    def memory(self) -> str:
        return self.kind

    def _scored(self, reading: Reading, record: Record, row: LedgerRow) -> ScoredRow:  # noqa: ARG002 - as inherited
        return ScoredRow(record.row, str(record.values["name"]), row, Decimal(row.quantity))

    def _compare(self, reading: Reading, rows: list[ScoredRow]) -> None:
        """A balance counts as it is written, so there is nothing to ask."""
        reading.totals[:] = OwnTotals(self.by.congress, self.rules, rows, reading.findings).totals

    def _unknown(self, rows: list[ScoredRow]) -> list[LedgerRow]:
        """A balance replaces the one before it, even if that brings an earlier figure back."""
        return [each.row for each in rows]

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
    if done.kind in {"attendance", "attendance-grid"} and published.exists():
        return _("Points for %(year)s have since been published.") % {"year": year}
    return ""


ISSUED_SINCE.append(_quarter_published)
