"""Importing a ledger and opening balances. Ledgers that are only tried are in `views.ledgers`."""

import re
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import cache, lru_cache, partial
from typing import Any, cast

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.text import format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.core.recording import event_day_error
from evaluation.base.core.texts import clean_text
from evaluation.base.core.wording import join_clauses, join_words, labelled
from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.hooks import ISSUED_ABOUT_YEAR, ISSUED_SINCE_IMPORT
from evaluation.base.roster.importing.differences import Row
from evaluation.base.roster.importing.importer import Saved, check_not_built_on, year_of_most
from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.roster.importing.replacing import History, Replacement, ReplacingImporter
from evaluation.base.roster.models import Mandate, Membership, TableImport
from evaluation.base.table_reader.cells import NOTHING
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Reading, Record
from evaluation.outcomes.points.actions import import_ledger, withdraw_ledger
from evaluation.outcomes.points.appraised import too_late_for_appraisal
from evaluation.outcomes.points.counting import ALL_SO_FAR, CENT, WORTHLESS
from evaluation.outcomes.points.errors import NoTable
from evaluation.outcomes.points.importing.corrections import LedgerComparison, changed_points, replaced_by, stored_rows
from evaluation.outcomes.points.importing.coverage import ask_about_sources, choices_for
from evaluation.outcomes.points.importing.doubts import name_identical, without_deleted
from evaluation.outcomes.points.importing.kept_files import BALANCES, balances_layout, kept_ledger_layout
from evaluation.outcomes.points.importing.on_record import rows_on_record
from evaluation.outcomes.points.importing.own_totals import OwnTotals, ScoredRow, Stored
from evaluation.outcomes.points.importing.periods import period_in
from evaluation.outcomes.points.importing.shared_rows import (
    compare_shared,
    file_of,
    records_behind,
    shared_with,
    sharing_after,
)
from evaluation.outcomes.points.importing.twins import same_work
from evaluation.outcomes.points.ledger.entering import LedgerRow, Meaning, meaning_of, records_of
from evaluation.outcomes.points.ledger.sources import choices_in_force
from evaluation.outcomes.points.ledger.titles import PERIOD, months_in, unmarked
from evaluation.outcomes.points.models import LedgerImport, Quarter, SourceChoice
from evaluation.outcomes.points.presenters.quarters import title_of
from evaluation.outcomes.points.queries import rules_of, table_of
from evaluation.outcomes.points.rules import CO_SIGNER, LEAD, OPENING, TOTALS_ALONE, Line, Table
from evaluation.outcomes.points.schemes import line_for
from evaluation.outcomes.points.transitions import IMPORT_LEDGER
from evaluation.work.duty.forms import READERS_OF_RECORDS
from evaluation.work.duty.kinds import OPENING_ITEM, DutyKind
from evaluation.work.duty.models import Record as DutyRecord
from evaluation.work.duty.records.mandates import MandatesByName, span_of
from evaluation.work.duty.states import Origin, Reason, RecordState
from voting.count.scoring import decimal_text

_ROLE_IN_ITEM = {
    CO_SIGNER: re.compile(r"(?!.*(?:领衔|牵头|第一|单独|[或、和及/])).*(?:附议|联名)"),
    LEAD: re.compile(r"(?!.*(?:附议|联名|或)).*领衔"),
}
LONGEST_ROLE = 20
MOST_CHANGED = 20  # rows named
MOST_IN_A_ROW = 999
WHOSE_FIGURES, OF_LEDGER, OF_TABLE = "value:figures:分值:", "以台账为准", "以积分表为准"
REASONS = {
    "(?<!非)(?<!不[是属])本职": Reason.OWN_JOB,
    "重复": Reason.TWICE,
    "(?:无|缺少?|没有)佐证": Reason.NO_EVIDENCE,
}


_number = lru_cache(maxsize=1_000)(Decimal)  # a long ledger has few different quantities


class LedgerImporter(ReplacingImporter):
    """The target is the year whose table the items are matched with."""

    kind = "kept-ledger"
    button = gettext_lazy("Import ledger")
    caution = format_lazy(
        "{} {}",
        gettext_lazy("To correct a row, replace its import with the whole ledger."),
        READERS_OF_RECORDS,
    )
    instead_of_undoing = gettext_lazy("Under “Recent imports”, select “Replace with a corrected file”.")
    our_total = gettext_lazy("The same rows, counted here")
    totals_are = gettext_lazy("Points for the year")
    overwrites = False

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        IMPORT_LEDGER.permit(by, by.congress)
        self.year, self.today = int(target[:4]), timezone.localdate()
        self.rules = rules_of(by.congress, self.year)
        if self.rules is TOTALS_ALONE and self.kind != BALANCES.kind:
            raise NoTable(year=self.year)
        self.rows: list[ScoredRow] = []
        self._corrected: list[ScoredRow] = []  # as a replacement saves them
        self._choices: list[SourceChoice] = []  # of the file, not yet saved
        self._replaced_choices: list[SourceChoice] = []
        self._checked: Reading | None = None
        self._meaning = cache(partial(_find_meaning, self.rules))  # no cycle: a long reading is freed at once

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

    def target_of(self, reading: Reading) -> str:
        year = year_of_most(record.values.get("day") for record in reading.records)
        return str(year) if year and table_of(self.by.congress, year) else self.target

    def on_record(self, reading: Reading) -> Iterable[OnRecord]:
        if self.kind == BALANCES.kind:
            return ()
        return rows_on_record(reading, self.by.congress_id, self.people, self._meaning)

    def check(self, reading: Reading) -> None:
        self._checked, self.rows = reading, self._rows_in(reading)

    def save(self, reading: Reading) -> Saved:
        IMPORT_LEDGER.lock(self.by, self.by.congress)
        listed = self.rows if reading is self._checked else self._rows_in(reading)
        self._find_stored(listed)  # again, now that nobody else can import
        rows = self._added(listed)
        if not rows:
            return Saved(_("Nothing was added: every row had been imported before."))
        imported = import_ledger(congress=self.by.congress, rows=rows, by=self.by, choices=self._choices)
        undo = {"import": imported.pk, "shared": sorted(records_behind(listed))}
        return Saved(_("Rows taken into the points ledger: %(count)s.") % {"count": len(rows)}, undo)

    def imports(self) -> QuerySet[TableImport]:
        own = TableImport.objects.filter(congress=self.by.congress_id, kind=self.kind)
        of_year = LedgerImport.objects.filter(congress=self.by.congress_id, years=[self.year])  # under any target
        ids = list(of_year.values_list("pk", flat=True))
        return own.filter(Q(target__startswith=str(self.year)) | Q(undo__import__in=ids))

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:
        """Where the earlier ledger's own scores counted, the corrected one's do, unless the office says otherwise."""
        comparison = LedgerComparison(self.by.congress_id, self.rules, self._key)
        years = {self.year, *(int(each.row.day[:4]) for each in self.rows)}
        records = stored_rows(self.by.congress_id, history, years, balances=self.kind == BALANCES.kind)
        stored, self._corrected = [comparison.stored(record) for record in records], self.rows
        checked = {row.key for row in stored if row.source.row.checked}
        if WHOSE_FIGURES not in reading.findings.answers and any(self._key(each.row) in checked for each in self.rows):
            self._corrected = [replace(each, row=_as_scored(each)) for each in self.rows]
        return stored, [comparison.listed(each) for each in self._corrected]

    @staticmethod
    def _key(row: LedgerRow) -> Hashable:
        return row.mandate, row.day, row.kind, row.item, row.role, _number(row.quantity), unmarked(row.title)

    def check_replacement(self, replacement: Replacement) -> None:
        self._check_figures(replacement.reading)
        self._leave_out_same_work(replacement)
        compare_shared(replacement)
        outgoing, incoming = [row.source for row in replacement.differences.outgoing], self._incoming(replacement)
        self._choose_for_replacement(replacement)
        replacement.totals = changed_points(self.by.congress, outgoing, incoming, self._choices_afterwards())
        replacement.notes += self.issued({int(each.row.day[:4]) for each in (*outgoing, *incoming)})

    def _leave_out_same_work(self, replacement: Replacement) -> None:
        """Ask about the incoming rows that have a twin in another ledger, and leave out those that repeat it."""
        differences, chosen = replacement.differences, {done.pk for done in replacement.replaced}
        listed = records_behind(self._corrected)
        others = (row.source for row in replacement.stored if row.imported not in {0, *chosen})
        twins = [record for record in others if record.pk not in listed]
        rows = [row.source for row in differences.incoming]
        same = set()
        for scored, twin in same_work(self.rules, rows, twins, replacement.reading.findings):
            scored.stored = Stored(f"record:{twin.pk}", None)
            same.add(scored.key)
        differences.known += [row for row in differences.incoming if row.source.key in same]
        differences.gone += [old for old, new in differences.changed if new.source.key in same]
        differences.changed = [(old, new) for old, new in differences.changed if new.source.key not in same]
        differences.new = [row for row in differences.new if row.source.key not in same]

    def _choose_for_replacement(self, replacement: Replacement) -> None:
        """The corrected ledger's choices of sources take the place of those of the replaced ones."""
        congress, findings, chosen = self.by.congress, replacement.reading.findings, replacement.replaced
        ledgers = [done.undo["import"] for done, owner in self.history() if owner in {each.pk for each in chosen}]
        self._replaced_choices = list(choices_in_force(congress.pk).filter(ledger__in=ledgers))
        self._choices = choices_for(congress, self._corrected, self._corrected, findings)
        without = {f"record:{row.source.pk}" for row in replacement.differences.outgoing}
        incoming = self._incoming(replacement)
        replacement.notes += ask_about_sources(
            congress, self._choices, incoming, findings, without=without, replaced=self._replaced_choices
        )

    def _choices_afterwards(self) -> list[SourceChoice]:
        """Return all choices that hold once the file is saved."""
        standing = choices_in_force(self.by.congress_id).exclude(pk__in=[each.pk for each in self._replaced_choices])
        return [*standing, *self._choices]

    def _check_figures(self, reading: Reading) -> None:
        if any(each.points is not None or each.total is not None for each in self._corrected):
            compared = OwnTotals(self.by.congress, self.rules, self._corrected, reading.findings, alone=True)
            reading.totals[:] = compared.totals
            if compared.differing and reading.findings.answers.get(WHOSE_FIGURES) not in {OF_LEDGER, OF_TABLE}:
                reading.findings.warn("refused", 0, "", **_whose_figures(compared), doubt=1)

    def _incoming(self, replacement: Replacement) -> list[ScoredRow]:
        return [row.source for row in replacement.differences.incoming]

    def replace(self, replacement: Replacement) -> Saved:
        """The records that go are withdrawn, and the next count posts the counter-entries."""
        IMPORT_LEDGER.lock(self.by, self.by.congress)
        outgoing = replacement.differences.outgoing
        replaced, rows = replaced_by(replacement.differences, self._incoming(replacement))
        sharing, is_shared_otherwise = sharing_after(replacement, self._corrected)
        replaced["choices"] = [choice.pk for choice in self._replaced_choices]
        is_chosen_otherwise = _terms_of(self._choices) != _terms_of(self._replaced_choices)
        if not (outgoing or rows or is_shared_otherwise or is_chosen_otherwise):
            return Saved("")
        years = {int(row.source.row.day[:4]) for row in outgoing}
        years |= {choice.first_day.year for choice in self._replaced_choices}
        imported = import_ledger(
            congress=self.by.congress, rows=rows, by=self.by, replaces=replaced, years=years, choices=self._choices
        )
        return Saved("", {"import": imported.pk, **sharing})

    def check_undo(self, done: TableImport) -> None:
        check_not_built_on(done, *_imported(done).years, now=str(self.instead_of_undoing))
        for other in self.imports().filter(undone_at=None, undo__has_key="passed").defer("data"):
            if done.pk in other.undo["passed"].values():  # the row would outlast both ledgers
                why = _("“%(name)s” has since been imported.") % {"name": file_of(other)["file"]}
                raise ImportBuiltOn(why=why, now=str(self.instead_of_undoing))

    def doubts_about_undoing(self, done: TableImport) -> list[str]:
        imported = _imported(done)
        since = Quarter.objects.filter(
            congress=done.congress_id, year__in=imported.years, published_at__gte=done.saved_at
        )
        counted = records_of(imported).filter(state=RecordState.VERIFIED)
        doubt = _("%(quarter)s was published with points from this import. The published sheet keeps them.")
        shared = shared_with(self.imports().filter(undone_at=None, replaced_by=None).defer("data"))
        later = {shared[pk]: None for pk in counted.values_list("pk", flat=True) if pk in shared} if shared else {}
        lost = _("%(who)s has some of these rows too, in “%(file)s”. Import that file again after undoing.")
        return [lost % file_of(other) for other in later] + [
            doubt % {"quarter": title_of(quarter)}
            for quarter in since
            if imported.replaces or counted.filter(day__year=quarter.year, day__lte=quarter.last_day).exists()
        ]

    def undo(self, done: TableImport) -> None:
        self.check_undo(done)
        withdraw_ledger(_imported(done), self.by)

    def _rows_in(self, reading: Reading) -> list[ScoredRow]:
        rows = [self._scored(reading, record, row) for record in reading.records if (row := self._row(reading, record))]
        self._choices, self._replaced_choices = [], []
        self._find_stored(rows)
        rows = without_deleted(self.by.congress_id, rows, reading.findings)
        self._ask_about_rows(reading, rows)
        if refused := sum(bool(each.row.refused) for each in rows if each.is_new):
            reason = _("Rows that are kept as refused claims and count nowhere: %(count)s.") % {"count": refused}
            reading.findings.warn("refused", 0, reason=reason)
        for year in sorted({int(each.row.day[:4]) for each in rows}):
            if reason := too_late_for_appraisal(self.by.congress_id, year):
                reading.findings.warn("refused", 0, reason=reason, adding=1)
        if not reading.errors and any(each.points is not None or each.total is not None for each in rows):
            self._compare(reading, rows)
        return rows

    def _ask_about_rows(self, reading: Reading, rows: list[ScoredRow]) -> None:
        """Ask what adding these rows needs to know. A replacement asks when it knows which rows go."""
        name_identical(rows, reading.findings)
        if reading.replacing or reading.errors or not rows:
            return
        self._take_for_stored(rows, reading.findings)
        added = [each for each in rows if each.is_new]
        self._choices = choices_for(self.by.congress, rows, added, reading.findings)
        for note in ask_about_sources(self.by.congress, self._choices, added, reading.findings):
            reading.findings.warn("refused", 0, reason=note)

    def _take_for_stored(self, rows: list[ScoredRow], findings: Findings) -> None:
        """Ask about the new rows that have a twin in an earlier import. One that is the same work becomes that row."""
        listed, years = records_behind(rows), {each.day.year for each in rows}
        stored = stored_rows(self.by.congress_id, self.history(), years, balances=False)
        twins = (record for record in stored if record.imported and record.pk not in listed)
        for scored, twin in same_work(self.rules, (each for each in rows if each.is_new), twins, findings):
            scored.row, scored.stored, scored.is_new = twin.row, Stored(f"record:{twin.pk}", None), False

    def _scored(self, reading: Reading, record: Record, row: LedgerRow) -> ScoredRow:
        values: dict[str, Any] = record.values
        written = reading.cell(f"cell:{record.row}:item")
        return ScoredRow(record.row, values["name"], row, values["points"], values["total"], written=written)

    def _compare(self, reading: Reading, rows: list[ScoredRow]) -> None:
        """Where the table would score rows otherwise, the office says once whose figures count."""
        chosen = reading.findings.answers.get(WHOSE_FIGURES)
        for each in rows if chosen == OF_LEDGER else ():
            each.row = _as_scored(each)
        compared = OwnTotals(self.by.congress, self.rules, rows, reading.findings, choices=self._choices_afterwards())
        reading.totals[:] = OwnTotals(self.by.congress, self.rules, rows, reading.findings, alone=True).totals
        pairs = zip(compared.totals, reading.totals, strict=True)
        if other := [labelled(year.name, year.ours) for year, own in pairs if year.ours != own.ours]:
            reason = _("With what the system has besides, such as attendance and deductions, the year comes to: %s.")
            named = join_clauses(other[:MOST_CHANGED]) + "…" * (len(other) > MOST_CHANGED)
            reading.findings.warn("refused", 0, reason=reason % named, adding=1)
        if changed := compared.changed:
            reason = _(
                "These rows were imported before and keep their points unless you replace that import: %(rows)s."
            )
            rows_named = join_words(changed[:MOST_CHANGED]) + "…" * (len(changed) > MOST_CHANGED)
            reading.findings.warn("refused", 0, reason=reason % {"rows": rows_named}, adding=1)
        if compared.differing and chosen not in {OF_LEDGER, OF_TABLE}:
            reading.findings.error("refused", 0, "", **_whose_figures(compared), adding=1)

    def _find_stored(self, rows: list[ScoredRow]) -> None:
        """A ledger grows through the year, and is imported again with its old rows. A struck row stays struck."""
        known: defaultdict[Hashable, list[Stored]] = defaultdict(list)
        years = {each.day.year for each in rows} or {self.year}
        for record in stored_rows(self.by.congress_id, (), years, balances=False):
            checked = Decimal(record.row.checked) if record.row.checked else None
            known[self._key(record.row)].append(Stored(f"record:{record.pk}", checked))
        for each in rows:
            same = known.get(self._key(each.row))
            each.stored = same.pop(0) if same else None
            each.is_new = each.stored is None

    def _added(self, rows: list[ScoredRow]) -> list[LedgerRow]:
        return [each.row for each in rows if each.is_new]

    def _row(self, reading: Reading, record: Record) -> LedgerRow | None:
        values: dict[str, Any] = record.values
        name, day, item, quantity, role = (values[key] for key in ("name", "day", "item", "quantity", "role"))
        period = period_in(reading.cell(f"cell:{record.row}:day")) if day else ""
        first = date(day.year, months_in(period)[0], 1) if period else day
        if error := event_day_error(first):
            _refuse(reading, record, "day", error)
            return None
        mandate = self._mandate(reading, record, first, day, "day") if name and day else None
        if mandate is None or None in (item, quantity, role):
            return None
        line, meaning = self._meaning(item, role[:LONGEST_ROLE])
        written = reading.cell(f"cell:{record.row}:item") or line.title
        if line.is_signed and not meaning.role and written != line.title:
            line, meaning = self._meaning(item, _role_in(written))
        if line.granted:
            _refuse(reading, record, "item", _("Everybody has these points already. Leave the row out."))
            return None
        if not CENT <= quantity <= MOST_IN_A_ROW:
            _refuse(reading, record, "quantity", _("Enter a quantity between 0.01 and 999."))
            return None
        title = str(values["note"] or written)
        is_told = not period or (re.search(PERIOD, title) and months_in(title) == months_in(period))
        title = clean_text((title if is_told else period + title)[:120], 120)
        if period:
            last = span_of(mandate, first, min(day, self.today))[1]
            day = self._days_of_periods(day.year).get((mandate.pk, meaning.kind, quantity, title), last)
        own = "" if values["own"] is None else str(values["own"])
        row = LedgerRow(mandate.pk, day.isoformat(), *meaning, decimal_text(Fraction(quantity)), title, own=own)
        if role not in WORTHLESS and (values["points"] != 0 or line.worth(meaning.role) <= 0):
            return row
        said = f"{role} {values['verdict']} {values['note']}"
        reason = next((reason for words, reason in REASONS.items() if re.search(words, said)), Reason.OTHER)
        return row._replace(refused=reason.value, why=clean_text(values["verdict"][:300], 300) or "台账中未予计分")

    @cached_property
    def _days_of_periods(self) -> Callable[[int], dict[tuple[object, ...], date]]:
        """A row whose period had not ended got the day of its import, and keeps it when it comes again."""
        records = DutyRecord.objects.filter(congress=self.by.congress_id, origin=Origin.LEDGER)
        rows = records.exclude(state=RecordState.WITHDRAWN).values_list("mandate", "kind", "quantity", "title", "day")
        return cache(lambda year: {(*key, unmarked(title)): day for *key, title, day in rows.filter(day__year=year)})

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
    overwrites = True
    button = gettext_lazy("Import opening balances")
    our_total = gettext_lazy("After the import")

    @property
    def caution(self) -> str:  # type: ignore[override]  # it names the year
        words = _("These are the points for %(year)s. A deputy has one total a year: the one that was imported last.")
        return words % {"year": self.year}

    @property
    def layout(self) -> Layout:
        return balances_layout(self.year)

    @property
    def memory(self) -> str:
        return self.kind

    def check(self, reading: Reading) -> None:
        """Say how to import a list that has the totals of other years only."""
        super().check(reading)
        unread = " ".join(use.word for use in reading.findings.columns if use.field is None)
        years = sorted(set(re.findall(r"20\d\d", unread)) - {str(self.year)})
        if years and any(error.code == "columns_lacking" for error in reading.errors):
            reason = _(
                "This import is for %(year)s, but the list has points for %(years)s only. Cancel, choose the year on "
                "the page of points, and send the same file once for each year."
            )
            reading.findings.error("refused", 0, reason=reason % {"year": self.year, "years": join_words(years)})

    def remembers(self, question: str) -> bool:
        """A column that is headed by a year means something else when another year is imported."""
        return not re.match(r"column:.*20\d\d", question)

    @property
    def _span(self) -> tuple[date, date]:
        until = date.fromisoformat(self.target) if "-" in self.target else None
        return date(self.year, 1, 1), until or min(date(self.year, 12, 31), self.today)

    def _rows_in(self, reading: Reading) -> list[ScoredRow]:
        """A list of several years has blank cells for those who were no deputies in this one."""
        for record in list(reading.records):
            name, is_blank = record.values["name"], reading.cell(f"cell:{record.row}:points") in {"", *NOTHING}
            if name and is_blank and not self.people.serving(str(name), *self._span):
                reading.skip(record, "no_content")
        return super()._rows_in(reading)

    def _scored(self, reading: Reading, record: Record, row: LedgerRow) -> ScoredRow:  # noqa: ARG002 - as inherited
        return ScoredRow(record.row, str(record.values["name"]), row, Decimal(row.quantity))

    def _compare(self, reading: Reading, rows: list[ScoredRow]) -> None:
        """A balance counts as it is written, so there is nothing to ask. A deputy has only one."""
        records, first_rows = {record.row: record for record in reading.records}, dict[object, int]()
        for each in rows:
            reading.refuse_repeat(records[each.place], each.row.mandate, first_rows)
        reading.totals[:] = OwnTotals(self.by.congress, self.rules, rows, reading.findings).totals

    @staticmethod
    def _key(row: LedgerRow) -> Hashable:
        return row.mandate

    def _check_figures(self, reading: Reading) -> None:
        """`check` has compared them."""

    def _incoming(self, replacement: Replacement) -> list[ScoredRow]:
        return [row.source for row in (*replacement.differences.incoming, *replacement.differences.known)]

    def _find_stored(self, rows: list[ScoredRow]) -> None:
        """A balance is compared when it is saved."""

    def _ask_about_rows(self, reading: Reading, rows: list[ScoredRow]) -> None:
        """A balance belongs to no item, so there is no source to choose."""

    def _leave_out_same_work(self, replacement: Replacement) -> None:
        """A balance is no piece of work."""

    def _choose_for_replacement(self, replacement: Replacement) -> None:
        """A balance belongs to no item, so there is no source to choose."""

    def _added(self, rows: list[ScoredRow]) -> list[LedgerRow]:
        """A balance replaces the one before it, unless that is the same."""
        stored = stored_rows(self.by.congress_id, (), [self.year], balances=True)
        standing = {self._balance(each.row) for each in stored if each.state == RecordState.VERIFIED}
        return [each.row for each in rows if self._balance(each.row) not in standing]

    @staticmethod
    def _balance(row: LedgerRow) -> Hashable:
        return row.mandate, row.day, row.role, _number(row.quantity)

    def _row(self, reading: Reading, record: Record) -> LedgerRow | None:
        (first, last), until = self._span, "-" in self.target
        mandate = self._mandate(reading, record, first, last, "name") if record.values["name"] else None
        if mandate is None or record.values["points"] is None:
            return None
        begins, ends = span_of(mandate, first, last)
        return LedgerRow(
            mandate.pk,
            (ends if until else begins).isoformat(),
            DutyKind.OTHER.value,
            OPENING_ITEM,
            ALL_SO_FAR if until else "",
            str(record.values["points"]),
            OPENING.title,
        )


def _terms_of(choices: Iterable[SourceChoice]) -> list[tuple[object, ...]]:
    return sorted((each.first_day, each.last_day, each.line, each.source, each.mandates) for each in choices)


def _role_in(item: str) -> str:
    return next((role for role, words in _ROLE_IN_ITEM.items() if words.match(item)), "")


def _find_meaning(rules: Table, written: str, role: str) -> tuple[Line, Meaning]:
    line = cast("Line", line_for(rules, written, role))
    meaning = meaning_of(rules, line, role, written)
    return (line if meaning.item else rules.counting(meaning.kind, meaning.role) or line), meaning


def _as_scored(scored: ScoredRow) -> LedgerRow:
    """With the ledger's own score, to count in place of the table's."""
    is_scored = scored.points is not None and not scored.row.refused
    return scored.row._replace(checked=str(scored.points)) if is_scored else scored.row


def _whose_figures(compared: OwnTotals) -> dict[str, str]:
    reason = _("Rows that the points table scores otherwise than your ledger: %(count)s. Whose figures count?")
    rows = join_words(compared.first_differing) + "…" * (compared.differing > len(compared.first_differing))
    reason %= {"count": compared.differing}
    return {"reason": f"{reason} {rows}", "question": WHOSE_FIGURES, "choices": f"{OF_LEDGER}\n{OF_TABLE}"}


def _imported(done: TableImport) -> LedgerImport:
    return LedgerImport.objects.defer("rows").get(congress=done.congress_id, pk=done.undo["import"])


def _refuse(reading: Reading, record: Record, field: str, reason: str) -> None:
    reading.findings.error("refused", record.row, reading.word(field), reason=reason, field=field)


def _quarter_published(done: TableImport, year: int) -> str:
    published = Quarter.objects.filter(congress=done.congress_id, year=year, published_at__gte=done.saved_at)
    if done.kind in {"attendance", "attendance-grid"} and published.exists():
        return _("Points for %(year)s have since been published.") % {"year": year}
    return ""


def _issued(congress_id: int, year: int) -> list[str]:
    published = Quarter.objects.filter(congress=congress_id, year=year, published_at__isnull=False).order_by("number")
    notes = [too_late_for_appraisal(congress_id, year)]
    if quarters := join_words(map(title_of, published)):
        notes.append(_("What has been published stays as it is: %(quarters)s.") % {"quarters": quarters})
    return [note for note in notes if note]


ISSUED_SINCE_IMPORT.register(_quarter_published)
ISSUED_ABOUT_YEAR.register(_issued)
