"""Matches the office's list of earlier reports with the roster, and saves it."""

from collections.abc import Sequence
from datetime import date
from typing import Any
from zlib import crc32

from django.utils import timezone

from documents.statements.headings import POINT_NUMBER
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.hooks import REPORTED_YEARS
from evaluation.base.roster.models import Congress, Mandate, Membership, PriorReport
from evaluation.base.roster.seats.holding import end_of, start_of
from evaluation.base.table_reader.records import Reading, Record
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import IN_FORCE, Participation
from evaluation.outcomes.figures.term.columns import DONE
from evaluation.outcomes.figures.term.former_deputies import FormerDeputies
from evaluation.outcomes.figures.term.transitions import IMPORT_REPORTS
from evaluation.work.duty.records.mandates import MandatesByName

LISTED = ("is_listed", "day", "voters", "votes", "grade", "problem", "is_rectified")  # what a list sets
_SAME, _OTHER = "同一问题，只改文字", "另一问题，取代原问题并列为未办结"


@action(IMPORT_REPORTS)
def import_reports(*, congress: Congress, reports: Sequence[PriorReport], by: Membership) -> Logged[int]:
    """Save what `reports_in` found. A problem that the office has marked as done stays so while its words do."""
    settled = _settled(congress)
    for report in reports:
        stored = settled.get((report.mandate_id, report.year))
        report.is_settled = stored is not None and (report.is_settled or stored.problem == report.problem)
    PriorReport.objects.bulk_create(
        reports, update_conflicts=True, unique_fields=["mandate", "year"], update_fields=[*LISTED, "is_settled"]
    )
    return Logged(len(reports), {"reports": len(reports)})


def _settled(congress: Congress) -> dict[tuple[int, int], PriorReport]:
    reports = PriorReport.objects.filter(mandate__term__congress=congress, is_settled=True)
    return {(report.mandate_id, report.year): report for report in reports}


def _keep_settled(report: PriorReport, stored: PriorReport, reading: Reading, row: int) -> None:
    """Give a report what the office recorded about the same problem. Only the office knows if other words mean it."""
    report.is_settled = stored.problem == report.problem
    if report.has_open_problem:
        pair = crc32(f"{stored.pk} {stored.problem} {report.problem}".encode())  # an answer holds for these words alone
        question = f"value:same_problem:{report.mandate.deputy.name[:40]} #{pair:x}:"
        answer = reading.findings.answers.get(question)
        report.is_settled = answer == _SAME
        if answer not in {_SAME, _OTHER}:
            asked = {"question": question, "choices": f"{_SAME}\n{_OTHER}"}
            facts = {"name": report.mandate.deputy.name, "before": stored.problem, "value": report.problem}
            reading.findings.warn("problem_reopens", row, reading.word("problem"), doubt=1, **facts, **asked)
    report.is_dropped = report.is_settled and stored.is_dropped


def reports_in(reading: Reading, congress: Congress) -> list[PriorReport]:
    """Return the reports to save, and add a finding for each row that is not among them."""
    people, held = MandatesByName.of(congress.pk), _held_years(congress)
    former = FormerDeputies(reading, congress, people)
    first_rows: dict[object, int] = {}
    reports, settled = [], _settled(congress)
    for record in reading.records:
        values: dict[str, Any] = record.values
        mandate = _mandate_of(reading, record, people) if values["name"] and values["year"] else None
        if mandate is None or reading.refuse_repeat(
            record, (mandate.deputy_id or values["name"], values["year"]), first_rows
        ):
            continue
        if (mandate.deputy_id, values["year"]) in held:
            reading.findings.warn(
                "report_kept", record.row, reading.word("year"), name=values["name"], year=values["year"]
            )
            continue
        reports.append(
            PriorReport(
                mandate=mandate,
                year=values["year"],
                is_listed=True,
                day=values["day"],
                voters=values["voters"],
                votes=[list(votes) for votes in values["votes"]],
                grade=values["grade"] or "",
                problem=values["problem"] or "",
                is_rectified=values["state"] == DONE,
            )
        )
        if len(POINT_NUMBER.findall(reports[-1].problem)) > 1:
            reading.findings.warn("problems_as_one", record.row, reading.word("problem"))
        if stored := settled.get((mandate.pk, values["year"])):
            _keep_settled(reports[-1], stored, reading, record.row)
    former.ask()
    return reports


def _held_years(congress: Congress) -> set[tuple[int, int]]:
    """Return deputy and year wherever a plan has the deputy, or a lower office has returned the report."""
    mandates = Mandate.objects.filter(term__congress=congress)
    planned = Assessment.objects.filter(
        mandate__in=mandates, participation=Participation.ACTIVE, plan__state__in=IN_FORCE
    )
    deputies = dict(mandates.values_list("pk", "deputy"))
    heard = {(deputies[pk], year) for source in REPORTED_YEARS.values() for pk, year in source(mandates)}
    return heard | set(planned.values_list("mandate__deputy", "plan__year"))


def _mandate_of(reading: Reading, record: Record, people: MandatesByName) -> Mandate | None:
    """Return the mandate that was held on the row's day or in its year. Without one, the row gets an error."""
    values: dict[str, Any] = record.values
    name, year, day, today = values["name"], values["year"], values["day"], timezone.localdate()
    days = (day, day) if day and day.year == year else (date(year, 1, 1), date(year, 12, 31))
    key = "day" if days[0] == days[1] else "year"
    about = {"value": str(values[key]), "field": key}
    serving, named = people.serving(name, *days), people.names.get(name, [])
    if days[0] > today:
        reading.findings.error("year_ahead" if key == "year" else "day_ahead", record.row, reading.word(key), **about)
    elif len(serving) == 1:
        return serving[0]
    elif serving or not named:
        reading.refuse_name(record, people.names, may_have_left=True)
    else:
        span = "、".join(dict.fromkeys(f"{start_of(mandate)}—{end_of(mandate) or ''}" for mandate in named))
        reading.findings.error("year_outside", record.row, reading.word(key), name=name, span=span, **about)
    return None
