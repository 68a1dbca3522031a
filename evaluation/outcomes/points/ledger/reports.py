"""A duty report (述职) that is in the deputy's history counts without being claimed."""

from collections.abc import Collection, Iterator
from datetime import date

from evaluation.base.roster.models import Mandate
from evaluation.base.roster.seats.reported import Origin, Report, reports_of
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import IN_FORCE, Participation
from evaluation.outcomes.points.models import MeetingsOnlyYear
from evaluation.work.duty.kinds import OPENING_ITEM, DutyKind
from evaluation.work.duty.queries import Fact
from evaluation.work.duty.states import Origin as RecordOrigin

REPORTED = "report"  # the origin of such a fact
TITLE = "在述职评议会上述职"
UNDATED = "当年已述职（未记录日期）"


def reports_owed(year: int, mandates: Collection[int]) -> set[int]:
    """Return the mandates whose turn it was to report in that year, and that have not."""
    chosen = Assessment.objects.filter(
        plan__year=year, plan__state__in=IN_FORCE, mandate__in=mandates, participation=Participation.ACTIVE
    )
    due = dict(chosen.values_list("mandate", "mandate__deputy"))
    seats = Mandate.objects.filter(deputy__in=due.values())
    heard = {report.deputy_id for report in reports_of(seats, None, [year])}
    return {mandate for mandate, deputy in due.items() if deputy not in heard}


def reports_given(
    congress_id: int, year: int, mandates: Collection[int], recorded: Collection[Fact] = ()
) -> Iterator[Fact]:
    """Yield a fact for each report that was made in these seats in the year: by its day, if it has one.

    `recorded` are the year's duty records. A record of a report stands for the report of its day, and for one without
    a day. A ledger's row does not: the office chooses between the two. An imported total includes an imported report.
    """
    all_seats = Mandate.objects.filter(deputy__in=Mandate.objects.filter(pk__in=mandates).values("deputy"))
    reports = reports_of(all_seats, None, range(year - 1, year + 2))
    at_meetings = [row for report in reports for row in report.rows if row.first_day]
    if reports != at_meetings and MeetingsOnlyYear.objects.filter(congress=congress_id, year=year).exists():
        reports = at_meetings
    asked = set(mandates)
    records = [fact for fact in recorded if fact.kind == DutyKind.REPORT_TO_VOTERS and not fact.is_imported]
    with_record: set[tuple[int, date | None]] = {(fact.mandate_id, None) for fact in records}
    with_record |= {(fact.mandate_id, fact.day) for fact in records if fact.origin != RecordOrigin.LEDGER}
    with_total = {fact.mandate_id for fact in recorded if fact.item == OPENING_ITEM}
    for report in reports:
        day = report.first_day or report.day
        is_of_year = (day.year if day else report.year) == year
        is_recorded = (report.mandate_id, day) in with_record
        is_in_total = report.origin == Origin.IMPORTED and report.mandate_id in with_total
        if report.mandate_id in asked and is_of_year and not (is_recorded or is_in_total):
            yield _fact(report, day)


def _fact(report: Report, day: date | None) -> Fact:
    """A report without a day counts from the start of its year."""
    key = f"{REPORTED if report.origin == Origin.HELD else report.origin}:{report.row_id}"
    counts_on, title = (day, TITLE) if day else (date(report.year, 1, 1), UNDATED)
    return Fact(key, report.mandate_id, DutyKind.REPORT_TO_VOTERS, counts_on, title, origin=REPORTED)
