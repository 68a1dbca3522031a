"""Matches the rows of the office's list of earlier reports with the roster and with the stored reports."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Any

from django.utils import timezone

from documents.statements.headings import POINT_NUMBER
from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.roster.models import Congress, Mandate, PriorReport
from evaluation.base.roster.seats.holding import end_of, start_of
from evaluation.base.roster.seats.reported import Origin, is_one_report, reports_of
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.records import Reading, Record
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import IN_FORCE, Participation
from evaluation.outcomes.figures.term.columns import DONE, refuse_excess
from evaluation.outcomes.figures.term.former_deputies import FormerDeputies, days_of
from evaluation.outcomes.figures.term.questions import Questions
from evaluation.outcomes.figures.term.stored_values import agrees, report_of, values_of
from evaluation.work.duty.records.mandates import MandatesByName

CORRECTS = "corrects"  # among a record's values: the ID of the stored report whose day a replacement corrects


@dataclass(slots=True)
class _Entry:
    """A row with its seat. `others` are the stored reports of its deputy and year, and `stored` is its own."""

    record: Record
    mandate: Mandate
    year: int
    day: date | None
    others: Sequence[PriorReport] = ()
    stored: PriorReport | None = None

    @property
    def deputy_and_year(self) -> tuple[object, int]:
        return self.mandate.deputy_id or self.mandate.deputy.name, self.year


class ReportList:
    """One reading of the list. Only `check` adds findings to it."""

    def __init__(self, reading: Reading, congress: Congress) -> None:
        self._reading, self._congress = reading, congress
        self._people = MandatesByName.of(congress.pk)
        self._former = FormerDeputies(reading, congress, self._people)
        self._refused_rows = {error.row for error in reading.errors}

    def on_record(self) -> Iterator[OnRecord]:
        """Yield the rows about stored reports. A day that tells one report from another is never removed."""
        for entry in self._entries:
            if entry.stored:
                lasting = ("day",) if len(entry.others) > 1 else ()
                yield OnRecord(entry.record, values_of(entry.stored, entry.record), lasting)

    def reports(self) -> list[tuple[Record, PriorReport]]:
        """Return each row that is to be saved, with its report."""
        unheard = Reading(self._reading.layout, findings=Findings())
        unheard.findings.answers = self._reading.findings.answers
        questions = Questions(unheard, self._congress)
        return [(entry.record, _report(entry, questions)) for entry in self._entries if not self._is_held(entry)]

    def check(self) -> None:
        """Add a finding for each row that cannot be saved, or about which the office is asked."""
        reading, questions = self._reading, Questions(self._reading, self._congress)
        seated = {id(entry.record) for entry in self._entries}
        for record in reading.records:
            if record.values["name"] and record.values["year"] and id(record) not in seated:
                self._refuse_seat(record)
        dated = {entry.deputy_and_year for entry in self._entries if entry.day}
        first_rows: dict[object, int] = {}
        for entry in self._entries:
            row = entry.record.row
            about: dict[str, str | int] = {"name": str(entry.record.values["name"]), "year": entry.year}
            if reading.refuse_repeat(entry.record, (entry.deputy_and_year, entry.day), first_rows):
                continue
            if self._is_held(entry):
                reading.findings.warn("report_kept", row, reading.word("year"), **about)
            elif entry.day is None and (entry.deputy_and_year in dated or (entry.others and not entry.stored)):
                reading.findings.error("report_undated", row, reading.word("day"), field="day", **about)
            else:
                self._check_report(_report(entry, questions), entry.record)
        self._former.ask()
        self._drop_outdated_warnings()

    def _drop_outdated_warnings(self) -> None:
        """A problem of which the list gives no state does not stay open if it is stored as done."""
        findings = self._reading.findings
        done = {("problem_stays_open", each.row) for each in self._reading.records if each.values["state"] == DONE}
        findings.keep_only(finding for finding in findings.all if (finding.code, finding.row) not in done)

    def _check_report(self, report: PriorReport, record: Record) -> None:
        reading, cast = self._reading, sum(count for _grade, count in report.votes)
        if record.row not in self._refused_rows:  # the stored figures may not agree with those of the row
            refuse_excess(reading.findings, record, cast, reading.word("voters"))
        if len(POINT_NUMBER.findall(report.problem)) > 1:
            reading.findings.warn("problems_as_one", record.row, reading.word("problem"))

    @cached_property
    def _entries(self) -> list[_Entry]:
        """Return the rows that are about one seat, each with the stored report that it is about."""
        entries = []
        for record in self._reading.records:
            values: dict[str, Any] = record.values
            if values["name"] and values["year"] and days_of(record)[0] <= timezone.localdate():
                serving = self._people.serving(values["name"], *days_of(record))
                entries += [_Entry(record, serving[0], values["year"], values["day"])] if len(serving) == 1 else []
        stored: dict[tuple[object, int], list[PriorReport]] = defaultdict(list)
        rows = PriorReport.objects.filter(mandate__term__congress=self._congress).select_related("mandate__deputy")
        for report in rows.order_by("-is_listed", "day", "pk"):
            stored[report.mandate.deputy_id, report.year].append(report)
        for entry in entries:
            entry.others = [report for report in stored[entry.deputy_and_year] if _may_be_about(entry, report)]
        _pair(entries)
        return entries

    @cached_property
    def _held_days(self) -> dict[tuple[object, int], list[date | None]]:
        """Return, by deputy and year, the days of the reports that were held or returned. A planned one has none."""
        mandates = Mandate.objects.filter(term__congress=self._congress)
        days: dict[tuple[object, int], list[date | None]] = defaultdict(list)
        for report in reports_of(mandates, None, {entry.year for entry in self._entries}, with_second=True):
            for row in (row for row in report.rows if row.origin != Origin.IMPORTED):
                days[row.deputy_id, row.year].append(row.day)
        planned = Assessment.objects.filter(
            mandate__in=mandates, participation=Participation.ACTIVE, plan__state__in=IN_FORCE
        )
        for key in planned.values_list("mandate__deputy", "plan__year"):
            days.setdefault(key, [None])
        return days

    def _is_held(self, entry: _Entry) -> bool:
        return any(is_one_report(entry.day, day) for day in self._held_days.get(entry.deputy_and_year, ()))

    def _refuse_seat(self, record: Record) -> None:
        """Say why nobody, or more than one deputy, held a seat under the row's name on its day or in its year."""
        reading, name, days = self._reading, str(record.values["name"]), days_of(record)
        key = "day" if days[0] == days[1] else "year"
        about = {"value": str(record.values[key]), "field": key}
        named = self._people.names.get(name, [])
        if days[0] > timezone.localdate():
            reading.findings.error(f"{key}_ahead", record.row, reading.word(key), **about)
        elif self._people.serving(name, *days) or not named:
            reading.refuse_name(record, self._people.names, may_have_left=True)
        else:
            span = "、".join(dict.fromkeys(f"{start_of(mandate)}—{end_of(mandate) or ''}" for mandate in named))
            reading.findings.error("year_outside", record.row, reading.word(key), name=name, span=span, **about)


def _may_be_about(entry: _Entry, stored: PriorReport) -> bool:
    """In the year of a change of term, only a row's day tells in which term it lies."""
    return stored.mandate.term_id == entry.mandate.term_id or (entry.day is None and stored.is_listed)


def _pair(entries: Sequence[_Entry]) -> None:
    """Give each row its stored report: that of its day, or else one with which it is one report, the earliest first.

    A row without a day is about one of several dated reports only if it agrees with that one.
    """
    for entry in entries:
        corrected = entry.record.values.get(CORRECTS)
        same = (report for report in entry.others if report.pk == corrected or (entry.day and report.day == entry.day))
        entry.stored = next(same, None)
    taken = {entry.stored.pk for entry in entries if entry.stored}
    for entry in sorted((entry for entry in entries if not entry.stored), key=lambda entry: entry.day or date.max):
        free = [report for report in entry.others if report.pk not in taken and is_one_report(entry.day, report.day)]
        if entry.day is None and len({report.day for report in entry.others if report.day}) > 1:
            free = [report for report in free if report.day and agrees(entry.record, report)]
        if free:
            entry.stored = free[0]
            taken.add(free[0].pk)


def _report(entry: _Entry, questions: Questions) -> PriorReport:
    """A grade and votes that are stored together are not asked about again."""
    stored = entry.stored
    report = report_of(entry.record, entry.mandate, stored)
    if stored and stored.is_settled:
        questions.keep_settled(report, stored, entry.record.row)
    if stored is None or (stored.grade, stored.votes) != (report.grade, report.votes):
        questions.settle_grade(report, entry.record.row)
    return report
