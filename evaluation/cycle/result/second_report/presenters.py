"""What a result's page says about the second report that follows it, or about the first that it follows."""

from dataclasses import dataclass
from datetime import date

from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import visible_to as meetings_visible_to
from evaluation.cycle.plan.relations import office, own, stands_to
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import visible_to
from evaluation.cycle.result.second_report.queries import owing_second_report, second_report_due, second_reports
from evaluation.cycle.result.second_report.transitions import SET_UP


@dataclass(frozen=True, slots=True)
class SecondReport:
    """`due` is set until it has a meeting or a waiver. `result` is the second result, if the reader may see it."""

    due: date | None = None
    may_set_up: bool = False
    waiver: str = ""
    meeting: Meeting | None = None
    result: Result | None = None


def second_report_after(result: Result, by: Membership) -> SecondReport | None:
    """Return how the second report after this poor result stands, or None if there is nothing to show."""
    first = result.assessment
    if owing_second_report([first]):
        return SecondReport(second_report_due(first), allowed(by, SET_UP, result))
    if result.second_report_waiver:
        return SecondReport(waiver=result.second_report_waiver) if stands_to(first, office(by) | own(by)) else None
    second = second_reports().filter(repeats=first)
    meeting = meetings_visible_to(by).filter(deputies__assessment__in=second, adds_to=None).last()
    second_result = visible_to(by).filter(assessment__in=second).first()
    return SecondReport(meeting=meeting, result=second_result) if meeting or second_result else None
