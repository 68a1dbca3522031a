"""Importing the office's list of earlier reports."""

import re
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.roster.importing.differences import Row
from evaluation.base.roster.importing.importer import Saved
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
from evaluation.outcomes.figures.term.actions import LISTED, import_reports, reports_in
from evaluation.outcomes.figures.term.columns import DONE, OPEN, REPORTS, Votes
from evaluation.outcomes.figures.term.former_deputies import take_in, take_out
from evaluation.outcomes.figures.term.transitions import IMPORT_REPORTS

_SAVED = (*LISTED, "is_settled")
_TAKEN_IN = "deputies"  # in an import's `undo`, beside the keys of its rows
_OF_A_ROSTER = re.compile("性别|出生|电话|手机|民族|政治面貌|党派")


class ReportsImporter(ReplacingImporter):
    kind = "reported"
    button = gettext_lazy("Import earlier reports")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        IMPORT_REPORTS.permit(by, by.congress)
        self.rows = PriorReport.objects.filter(mandate__term__congress=by.congress_id)
        self._reports: list[PriorReport] = []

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

    def check(self, reading: Reading) -> None:
        self._reports = reports_in(reading, self.by.congress)

    def save(self, reading: Reading) -> Saved:  # noqa: ARG002 - `check` has read it
        self.lock()
        before = snapshot(self.rows, _SAVED)
        former = {report.mandate.deputy.name: report.mandate for report in self._reports if not report.mandate_id}
        taken_in = {name: take_in(mandate, self.by) for name, mandate in former.items()}
        for report in self._reports:
            report.mandate = report.mandate if report.mandate_id else taken_in[report.mandate.deputy.name]
        count = import_reports(congress=self.by.congress, reports=self._reports, by=self.by)
        message = _("Earlier reports imported: %(count)s.") % {"count": count}
        undo = changes(before, snapshot(self.rows, _SAVED))
        if taken_in:
            undo[_TAKEN_IN] = [mandate.deputy_id for mandate in taken_in.values()]
        return Saved(message, undo or None)

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:  # noqa: ARG002 - `check` has read it
        left = left_by((owner, removed_keys(done.removed, PriorReport), _changes(done)) for done, owner in history)
        listed = [_row(report) for report in self._reports]
        keys, stored = {row.key for row in listed}, []
        for report in self.rows.filter(is_listed=True).select_related("mandate__deputy").order_by("pk"):
            row = _row(report)
            if known := left.get(str(report.pk)):
                row.imported, row.source = known.imported, (report.pk, known.before)
            if report.is_settled and row.key not in keys:
                row.stays = str(CHANGED_BY_HAND)
            stored.append(row)
        return stored, listed

    def lock(self) -> None:
        IMPORT_REPORTS.lock(self.by, self.by.congress)

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        """A year that the roster gave before the list did goes back to that."""
        gone: dict[int, Any] = dict(row.source for row in replacement.differences.gone)
        removal.delete(self.rows.filter(pk__in=[pk for pk, before in gone.items() if before is None]))
        for pk, before in gone.items():
            if before is not None:
                removal.update(self.rows.filter(pk=pk), **dict(zip(_SAVED, before, strict=True)))

    def check_undo(self, done: TableImport) -> None:
        check_unchanged(self.rows, _SAVED, _changes(done))

    def undo(self, done: TableImport) -> None:
        self.lock()
        self.check_undo(done)
        restore(self.rows, _SAVED, _changes(done))
        take_out(done.undo.get(_TAKEN_IN, ()), self.by)


def _changes(done: TableImport) -> dict[str, Any]:
    return {key: change for key, change in done.undo.items() if key != _TAKEN_IN}


def _row(report: PriorReport) -> Row:
    votes = "、".join(str(Votes(*each)) for each in report.votes)
    state = (DONE if report.is_rectified else OPEN) if report.problem else ""
    cells = report.year, report.day or "", report.voters or "", votes, report.grade, report.problem, state
    name = report.mandate.deputy.distinct_name
    shown = ("终止整改" if report.is_dropped else DONE) if report.is_settled else state
    return Row((report.mandate_id or name, report.year), cells, name, (*cells[:-1], shown))
