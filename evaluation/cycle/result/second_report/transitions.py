"""The office sets up a second report or waives it, also after the year is sealed."""

from functools import partial

from django.db.models import Q

from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import Correction
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.relations import of, office, oneself
from evaluation.cycle.plan.states import IN_FORCE
from evaluation.cycle.result.queries import results
from evaluation.cycle.result.second_report.errors import NoSecondReport

_IN_FORCE = Condition(Q(assessment__plan__state__in=IN_FORCE), NotUnderWay)
_NOT_WAIVED = Q(second_report_waiver="")
_by_office = partial(Transition, rows=results, who=of(office), never=of(oneself), locks=["assessment__plan"])

SET_UP = _by_office("result.set_up_second_report", needs=[_IN_FORCE], back=Correction("meeting.delete_meeting"))
WAIVE = _by_office(
    "result.waive_second_report",
    needs=[_IN_FORCE, Condition(_NOT_WAIVED, NoSecondReport)],
    back=Correction("result.take_back_waiver"),
)
TAKE_BACK_WAIVER = _by_office(
    "result.take_back_waiver",
    needs=[_IN_FORCE, Condition(~_NOT_WAIVED, NoSecondReport)],
    back=Correction("result.waive_second_report"),
)
