"""Imports the export of a survey tool. Each export holds the earlier answers again, and only the new ones are added."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cached_property
from typing import cast

from django.utils.translation import gettext_lazy

from evaluation.base.roster.errors import PreviewChanged
from evaluation.base.roster.importing.importer import Saved
from evaluation.base.roster.models import TableImport
from evaluation.base.table_reader.findings import SkippedRow
from evaluation.base.table_reader.namesakes import Namesakes
from evaluation.base.table_reader.records import Reading, Record
from evaluation.base.table_reader.rows import FURTHER_NAME
from evaluation.cycle.opinion.actions.importing import homes_in, import_opinions
from evaluation.cycle.opinion.sheets.columns import rows_of
from evaluation.cycle.opinion.sheets.importer import BaseOpinionsImporter
from evaluation.cycle.opinion.survey.columns import SURVEY, Fingerprint, question_about_name
from evaluation.cycle.opinion.transitions import IMPORT


class SurveyImporter(BaseOpinionsImporter):
    """It reads what `exports.as_file` has left of an export. An import keeps the fingerprints of its answers."""

    kind = "survey"
    button = gettext_lazy("Import the answers")
    caution = gettext_lazy("IP addresses, nicknames and times of day were dropped.")
    columns = SURVEY
    _earlier: list[Fingerprint]  # as `check` found them

    @cached_property
    def namesakes(self) -> Namesakes:
        """Return none, because a voter's village does not say which of two namesakes is meant."""
        return {}

    def check(self, reading: Reading) -> None:
        self._earlier = self._imported_answers()
        if repeated := _rows_among(_fingerprints(reading.records), self._earlier):
            _leave_out(reading, repeated)
        super().check(reading)
        self._ask_about_names(reading)

    def _imported_answers(self) -> list[Fingerprint]:
        """Return the answers that earlier imports have brought into this plan, whoever made them."""
        imports = TableImport.objects.filter(congress=self.by.congress_id, kind=self.kind, target=self.target)
        undoings = imports.filter(undone_at=None).values_list("undo", flat=True)
        return [Fingerprint(*answer) for undo in undoings for answer in undo.get("answers", ())]

    def _ask_about_names(self, reading: Reading) -> None:
        """Turn each error about an unknown name into a question, with one answer for all the rows that have it."""
        homes = homes_in(self.plan, self.by)
        choices = "\n".join([*dict.fromkeys(about.subject.name for about in homes.values()), self.nobody])
        known = {"", *homes}
        unknown = {record.row for record in reading.records if record.values["name"] not in known}
        findings = reading.findings.all
        for place, finding in enumerate(findings):
            if finding.row in unknown and finding.facts.get("field") == "name":
                written = reading.cell(f"cell:{finding.row}:name")
                asked = {"question": question_about_name(written), "choices": choices, "value": written[:60]}
                findings[place] = replace(finding, code="name_not_in_plan", facts={"field": "name", **asked})

    def save(self, reading: Reading) -> Saved:
        """Raises PreviewChanged if another export was saved or undone since `check`."""
        IMPORT.lock(self.by, self.plan)
        if self._imported_answers() != self._earlier:
            raise PreviewChanged
        made = import_opinions(plan=self.plan, rows=rows_of(reading), are_new=True, by=self.by)
        saved = self.saved(made, known=sum(skipped.why == "imported" for skipped in reading.findings.skipped))
        answers = list(_fingerprints(reading.records).values())
        return replace(saved, undo={**saved.undo, "answers": answers}) if saved.undo else saved


def _fingerprints(records: Iterable[Record]) -> dict[int, Fingerprint]:
    return {record.row % FURTHER_NAME: cast("Fingerprint", record.values["fingerprint"]) for record in records}


def _rows_among(answers: Mapping[int, Fingerprint], earlier: Iterable[Fingerprint]) -> set[int]:
    """Return the rows that repeat an earlier answer. Each earlier answer stands for one row at most."""
    by_number: dict[str, list[str]] = defaultdict(list)
    for answer in earlier:
        by_number[answer.numbered].append(answer.worded)
    repeated = set()
    for row, answer in answers.items():
        if by_number[answer.numbered]:
            by_number[answer.numbered].pop()
            repeated.add(row)
    unmatched = Counter(worded for same in by_number.values() for worded in same)
    for row, answer in answers.items():
        if row not in repeated and unmatched[answer.worded]:
            unmatched[answer.worded] -= 1
            repeated.add(row)
    return repeated


def _leave_out(reading: Reading, rows: set[int]) -> None:
    """Take these rows out of the reading, with whatever was found about them."""
    findings = reading.findings
    reading.records[:] = [record for record in reading.records if record.row % FURTHER_NAME not in rows]
    findings.keep_only(finding for finding in findings.all if finding.row % FURTHER_NAME not in rows)
    findings.skipped += [SkippedRow(row, "imported", reading.cell(f"cell:{row}:text")[:60]) for row in sorted(rows)]
    findings.warn("rows_imported", 0, count=len(rows))
