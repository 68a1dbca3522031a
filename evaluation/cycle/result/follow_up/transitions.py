"""Who may record a talk, publish results and take either back. All are possible after the year is sealed."""

from functools import partial

from django.db.models import Q

from evaluation.base.core.recording import Recordable
from evaluation.base.core.transitions import NOBODY, Condition, Transition, through
from evaluation.base.core.undoing.way_back import REPEAT, Correction, Undo
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.queries import plans
from evaluation.cycle.plan.relations import interested, of, reviewer
from evaluation.cycle.result.follow_up.errors import NotPublishedLater, NotToldYet
from evaluation.cycle.result.follow_up.queries import KEPT, TOLD, talks_visible_to
from evaluation.cycle.result.models import Publication, Talk
from evaluation.cycle.result.queries import PUBLISHES_LATER, results

RECORD_TALK = Transition(
    "result.record_talk",
    rows=results,
    who=of(reviewer),
    never=of(interested),
    needs=[Condition(Q(assessment__plan__state__in=KEPT), NotUnderWay), Condition(TOLD, NotToldYet)],
    locks=["assessment__plan"],
    recorded=Recordable(of(reviewer), lambda _result: (), talks_visible_to),
    back=Undo("result.delete_talk"),  # keeps the scans
)
PUBLISH = Transition(
    "result.publish_results",
    rows=plans,
    who=staff(Role.ORGANISER),
    within=KEPT,
    not_now=NotUnderWay,
    needs=[Condition(PUBLISHES_LATER, NotPublishedLater)],
    back=Undo("result.take_back_publication"),
)


of_talk = partial(
    Transition,
    rows=lambda: Talk.objects.select_related("result__assessment__plan"),
    who=lambda by: _of_result(RECORD_TALK.who(by)),
    never=lambda by: _of_result(RECORD_TALK.never(by)),
    needs=[Condition(Q(result__assessment__plan__state__in=KEPT), NotUnderWay)],
)
CORRECT_TALK = of_talk("result.correct_talk", back=REPEAT)
DELETE_TALK = of_talk("result.delete_talk", back=Correction("result.record_talk"))
TAKE_BACK_PUBLICATION = Transition(
    "result.take_back_publication",
    rows=lambda: Publication.objects.select_related("plan"),
    who=staff(Role.ORGANISER, congress="plan__congress"),
    needs=[Condition(Q(plan__state__in=KEPT), NotUnderWay)],
    locks=["plan"],
    back=Correction("result.publish_results"),
)


def _of_result(results: Q) -> Q:
    return NOBODY if results == NOBODY else through("result", results)
