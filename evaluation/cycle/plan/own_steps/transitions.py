"""Who may add, change, delete and end an own step, and when."""

from functools import partial

from django.db.models import Q

from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import REPEAT, Correction, Undo
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.models import OwnStep
from evaluation.cycle.plan.own_steps.errors import StepEnded, StepInUse, StepNotEnded
from evaluation.cycle.plan.relations import OPEN_YEARS, office
from evaluation.cycle.plan.states import IN_FORCE
from evaluation.cycle.plan.transitions import OF_A_YEAR, planning

_CAN_CHANGE = Condition(Q(plan__state__in=OPEN_YEARS), NotUnderWay)
_IN_FORCE = Condition(Q(plan__state__in=IN_FORCE), NotUnderWay)
GOES_ON = [_IN_FORCE, Condition(Q(ended_on=None), StepEnded)]  # also after sealing

of_step = partial(Transition, rows=lambda: OwnStep.objects.select_related("plan__congress"), who=office, locks=["plan"])

ADD_OWN_STEP = planning(
    "plan.add_own_step",
    within=OPEN_YEARS,
    not_now=NotUnderWay,
    needs=OF_A_YEAR,
    back=Correction("plan.delete_own_step"),
)
CHANGE = of_step("plan.change_own_step", needs=[_CAN_CHANGE], back=REPEAT)
DELETE = of_step(
    "plan.delete_own_step",
    needs=[Condition(Q(pk__in=OwnStep.objects.filter(records=None)), StepInUse), _CAN_CHANGE],
    back=Correction("plan.add_own_step"),
)
END = of_step("plan.end_own_step", needs=GOES_ON, back=Undo("plan.restore_own_step"))
RESTORE = of_step(
    "plan.restore_own_step",
    needs=[_IN_FORCE, Condition(Q(ended_on__isnull=False), StepNotEnded)],
    back=Correction("plan.end_own_step"),
)
