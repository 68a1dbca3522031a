"""Importing the office's list of earlier reports."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from django.db.models import Count
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.importing.differences import Row
from evaluation.base.roster.importing.importer import Saved
from evaluation.base.roster.importing.on_record import OnRecord, completed
from evaluation.base.roster.importing.replacing import CHANGED_BY_HAND, History, Replacement, ReplacingImporter
from evaluation.base.roster.models import Membership, PriorReport, TableImport
from evaluation.base.roster.saving.undoing import (
    Removal,
    changes,
    check_unchanged,
    left_by,
    removed_keys,
    restore,
    snapshot,
)
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Reading, read_records
from evaluation.outcomes.appraisal.sheets.year_columns import lacks_column_for
from evaluation.outcomes.figures.term.actions import SAVED, import_reports
from evaluation.outcomes.figures.term.columns import DONE, OPEN, REPORTS, Votes
from evaluation.outcomes.figures.term.former_deputies import take_in, take_out
from evaluation.outcomes.figures.term.report_list import CORRECTS, ReportList
from evaluation.outcomes.figures.term.stored_values import values_of
from evaluation.outcomes.figures.term.transitions import IMPORT_REPORTS

_TAKEN_IN = "deputies"  # in an import's `undo`, beside the keys of its rows
_OF_A_ROSTER = re.compile("性别|出生|电话|手机|民族|政治面貌|党派")


class ReportsImporter(ReplacingImporter):
    kind = "reported"
    button = gettext_lazy("Import earlier reports")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        IMPORT_REPORTS.permit(by, by.congress)
        self.rows = PriorReport.objects.filter(mandate__term__congress=by.congress_id)

    @classmethod
    def recognises(cls, data: bytes) -> bool:
        """A list of reports has years with results, and none of a roster's personal details."""
        reading = read_records(data, REPORTS)
        if any(_OF_A_ROSTER.search(use.word) for use in reading.findings.columns):
            return False
        return any(
            record.values["year"] and any(record.values[key] for key in ("grade", "votes", "problem"))
            for record in reading.records
        )

    @property
    def layout(self) -> Layout:
        return REPORTS

    @property
    def back(self) -> str:
        latest = (
            self.rows.filter(is_listed=True).order_by("year").values_list("mandate__term__number", flat=True).last()
        )
        return reverse("term_table", query={"term": latest} if latest else None)

    def on_record(self, reading: Reading) -> Iterator[OnRecord]:
        return ReportList(reading, self.by.congress).on_record()

    def check(self, reading: Reading) -> None:
        ReportList(reading, self.by.congress).check()

    def save(self, reading: Reading) -> Saved:
        self.lock()
        before = snapshot(self.rows, SAVED)
        reports = [report for _record, report in ReportList(reading, self.by.congress).reports()]
        taken_in = take_in(reports, self.by)
        count = import_reports(congress=self.by.congress, reports=reports, by=self.by)
        message = _("Earlier reports imported: %(count)s.") % {"count": count}
        undo = changes(before, snapshot(self.rows, SAVED))
        if taken_in:
            undo[_TAKEN_IN] = taken_in
        return Saved(message, undo or None)

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:
        left = left_by((owner, removed_keys(done.removed, PriorReport), _changes(done)) for done, owner in history)
        reports = ReportList(reading, self.by.congress).reports()
        listed = [_row(report, record) for record, report in reports]
        keys, stored = {row.key for row in listed}, []
        of_other_days = Counter(_seat_and_year(report) for _record, report in reports if not report.pk)
        for report in self.rows.filter(is_listed=True).select_related("mandate__deputy").order_by("pk"):
            if lacks_column_for(reading, report.year):
                continue
            known = left.get(str(report.pk))
            row = _row(report, (report, known.before if known else None))
            row.imported = known.imported if known else 0
            if row.key not in keys:
                of_other_days[_seat_and_year(report)] -= 1
                is_corrected = of_other_days[_seat_and_year(report)] >= 0
                row.stays = str(CHANGED_BY_HAND) if report.is_settled and not is_corrected else ""
            stored.append(row)
        return stored, listed

    def check_replacement(self, replacement: Replacement) -> None:
        """A report that comes in place of one of the same deputy and year corrects that one's day."""
        reading, changed = replacement.reading, replacement.differences.changed
        moved = {id(new.source): old.source[0] for old, new in changed if old.key != new.key}
        if not moved:
            return
        for place, record in enumerate(reading.records):
            if stored := moved.get(id(record)):
                about = OnRecord(record, values_of(stored, record) | {CORRECTS: stored.pk})
                reading.records[place] = completed(reading, about)
        earlier = list(reading.findings.all)
        corrections = [record for record in reading.records if CORRECTS in record.values]
        corrected = ReportList(replace(reading, records=corrections), self.by.congress)
        corrected.check()
        added = reading.findings.all[len(earlier) :]
        reading.findings.keep_only([*earlier, *(finding for finding in added if finding not in earlier)])
        rows = {report.pk: _row(report, record) for record, report in corrected.reports()}
        changed[:] = [(old, rows.get(old.source[0].pk, new)) for old, new in changed]

    def lock(self) -> None:
        IMPORT_REPORTS.lock(self.by, self.by.congress)

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        """A year that the roster gave before the list did goes back to that."""
        gone = {report.pk: before for report, before in (row.source for row in replacement.differences.gone)}
        removal.delete(self.rows.filter(pk__in=[pk for pk, before in gone.items() if before is None]))
        for pk, before in gone.items():
            if before is not None:
                removal.update(self.rows.filter(pk=pk), **dict(zip(SAVED, before, strict=True)))

    def put_back(self, done: TableImport) -> None:
        """Raises ImportBuiltOn also if a report that comes back has since been imported again."""
        super().put_back(done)
        alike = self.rows.filter(is_listed=True).order_by().values("mandate", "year", "day")
        if alike.annotate(count=Count("pk")).filter(count__gt=1).exists():
            raise ImportBuiltOn

    def check_undo(self, done: TableImport) -> None:
        check_unchanged(self.rows, SAVED, _changes(done))

    def undo(self, done: TableImport) -> None:
        self.lock()
        self.check_undo(done)
        restore(self.rows, SAVED, _changes(done))
        take_out(done.undo.get(_TAKEN_IN, ()), self.by)


def _changes(done: TableImport) -> dict[str, Any]:
    return {key: change for key, change in done.undo.items() if key != _TAKEN_IN}


def _seat_and_year(report: PriorReport) -> tuple[object, int]:
    return report.mandate_id or report.mandate.deputy.name, report.year


def _row(report: PriorReport, source: object) -> Row:
    """`source` is the record of a row of the file, or a stored report with its values before any import."""
    votes = "、".join(str(Votes(*each)) for each in report.votes)
    state = (DONE if report.is_rectified else OPEN) if report.problem else ""
    cells = report.year, report.day or "", report.voters or "", votes, report.grade, report.problem, state
    name = report.mandate.deputy.distinct_name
    shown = ("终止整改" if report.is_dropped else DONE) if report.is_settled else state
    key = report.pk or (_seat_and_year(report), report.day)
    return Row(key, cells, name, (*cells[:-1], shown), source, alike=(_seat_and_year(report),))
