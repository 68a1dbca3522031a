"""Who may do what with a public matter. It outlives its year: only its entries no longer change after sealing."""

from functools import partial
from typing import Any

from django.db.models import Q, QuerySet

from evaluation.base.cases.taking_back import has_step
from evaluation.base.cases.transitions import OfCase
from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import REDO, REPEAT, Correction, Undo
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.queries import plans
from evaluation.cycle.plan.states import IN_FORCE, PlanState
from evaluation.cycle.rectification.matters.errors import MatterNotNow, TooLateToGiveBack
from evaluation.cycle.rectification.matters.queries import entries_in, matter_rows
from evaluation.cycle.rectification.models import PublicMatter
from evaluation.cycle.rectification.states import MatterState
from evaluation.cycle.result.models import VoterRemark

WORDED, HANDED_OVER, DONE = MatterState
NOT_DONE = {WORDED, HANDED_OVER}
_IN_FORCE = Condition(Q(plan__state__in=IN_FORCE), NotUnderWay)
_TAKEN_BACK = Undo("rectification.take_back_matter_step")


class _OfItsRow(OfCase[PublicMatter]):
    """A step that changes the matter's own row, and can be taken back."""

    def touches(self, case: PublicMatter) -> list[QuerySet[Any]]:
        return [PublicMatter.objects.filter(pk=case.pk)]


class _OfItsEntries(_OfItsRow):
    """A step that changes its entries too."""

    def touches(self, case: PublicMatter) -> list[QuerySet[Any]]:
        origins = [raised.origin for raised in entries_in(case)]
        return super().touches(case) + [
            QuerySet(model).filter(pk__in=[origin.pk for origin in origins if isinstance(origin, model)])
            for model in (Opinion, Remark, VoterRemark)
        ]


_OFFICE = staff(Role.ORGANISER)
_step = partial(OfCase, rows=matter_rows, who=_OFFICE, not_now=MatterNotNow, needs=[_IN_FORCE], locks=["plan"])
_reversible = partial(_OfItsRow, rows=matter_rows, who=_OFFICE, not_now=MatterNotNow, needs=[_IN_FORCE], locks=["plan"])
_without_step = partial(Transition, rows=matter_rows, who=_OFFICE, not_now=MatterNotNow, locks=["plan"])

OPEN = Transition(
    "rectification.open_matter",
    rows=plans,
    who=_OFFICE,
    needs=[Condition(Q(state__in=IN_FORCE), NotUnderWay)],
    back=Correction("rectification.dissolve_matter"),
)
DISSOLVE = _without_step(
    "rectification.dissolve_matter", within=NOT_DONE, needs=[_IN_FORCE], back=Correction(OPEN.name)
)
WORD = _step("rectification.word_matter", back=REPEAT)
SPLIT = _step("rectification.split_matter", within=NOT_DONE, back=Correction("rectification.join_matter"))
JOIN = _step("rectification.join_matter", within=NOT_DONE, back=Correction(SPLIT.name))
HAND_OVER = _reversible("rectification.hand_over_matter", within=NOT_DONE, back=_TAKEN_BACK)
WITHDRAW = _reversible("rectification.withdraw_matter", within={HANDED_OVER}, back=_TAKEN_BACK)
REPLY = _reversible("rectification.record_matter_reply", within={HANDED_OVER, DONE}, back=_TAKEN_BACK)
GIVE_BACK = _OfItsEntries(
    "rectification.give_back_matter",
    rows=matter_rows,
    who=_OFFICE,
    not_now=MatterNotNow,
    needs=[_IN_FORCE, Condition(Q(plan__state=PlanState.RUNNING), TooLateToGiveBack)],
    locks=["plan"],
    within=NOT_DONE,
    back=_TAKEN_BACK,
)
TAKE_BACK_STEP = _without_step("rectification.take_back_matter_step", needs=[_IN_FORCE, has_step(())], back=REDO)
