"""Set up a second report, or record that the office does without one."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import assessments
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.result.further_rating import set_up_further_rating
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.second_report.errors import NoSecondReport, NotAfterFirstReport
from evaluation.cycle.result.second_report.queries import owing_second_report, rated_on
from evaluation.cycle.result.second_report.transitions import SET_UP, TAKE_BACK_WAIVER, WAIVE


@action(SET_UP)
def set_up_second_report(
    *,
    result: Result,
    starts_at: datetime,
    place: str,
    by: Membership,
    others: Sequence[Assessment] = (),
    **details: Any,
) -> Logged[Meeting]:
    """Set up the meeting at which the deputy of this result, and `others` of the same plan, report again.

    Raises NoSecondReport, NotAfterFirstReport.
    """
    year, keys = result.assessment.plan, {result.assessment_id, *(about.pk for about in others)}
    firsts = owing_second_report(assessments().filter(plan=year, pk__in=keys).select_related("result"))
    if len(firsts) < len(keys):
        raise NoSecondReport
    for first in firsts:
        SET_UP.check(by, first.result)
    if timezone.localdate(starts_at) <= (held_on := max(map(rated_on, firsts))):
        raise NotAfterFirstReport(day=date_format(held_on))
    title = f"{year.year}年度代表重新述职评议会"
    meeting = set_up_further_rating(
        firsts, last=result.assessment, title=title, starts_at=starts_at, place=place, by=by, **details
    )
    meeting.voting_by = meeting.voting_by or VotingBy.PAPER
    meeting.save(update_fields=["voting_by"])
    if has_step(year, Stage.FEEDBACK):  # the second result is given as the first was
        meeting.plan.steps.filter(stage=Stage.FEEDBACK).update(is_taken=True)
    return Logged(meeting, {"deputies": len(firsts)})


@action(WAIVE)
def waive_second_report(*, result: Result, reason: str, by: Membership) -> Logged[Result]:
    """Record why the deputy does not report again. Raises NoSecondReport, ReasonMissing.

    The reason stays out of the log, which more people read than the result.
    """
    if not owing_second_report([result.assessment]):
        raise NoSecondReport
    result.second_report_waiver = given_reason(reason)
    result.save(update_fields=["second_report_waiver"])
    return Logged(result)


@action(TAKE_BACK_WAIVER)
def take_back_waiver(*, result: Result, reason: str, by: Membership) -> Logged[Result]:
    """Ask for the second report again. Raises ReasonMissing."""
    result.second_report_waiver = ""
    result.save(update_fields=["second_report_waiver"])
    return Logged(result, {"reason": given_reason(reason)})
