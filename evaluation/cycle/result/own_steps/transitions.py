"""Who may record an own step and take a record back. Both stay possible after sealing."""

from django.db.models import Q

from evaluation.base.core.recording import Recordable
from evaluation.base.core.transitions import Condition, Transition, through
from evaluation.base.core.undoing.way_back import Correction
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.own_steps.transitions import GOES_ON, of_step
from evaluation.cycle.plan.relations import interested, office
from evaluation.cycle.result.models import StepRecord
from evaluation.cycle.result.own_steps.queries import records_visible_to

RECORD_STEP = of_step(
    "result.record_step",
    needs=GOES_ON,
    recorded=Recordable(office, lambda _step: (), records_visible_to, private=True),
    back=Correction("result.delete_step_record"),
)
DELETE_RECORD = Transition(
    "result.delete_step_record",
    rows=lambda: StepRecord.objects.select_related("step__plan", "assessment__mandate__deputy", "group"),
    who=staff(Role.ORGANISER, congress="step__plan__congress"),
    never=lambda by: Q(assessment__isnull=False, assessment__in=Assessment.objects.filter(interested(by))),
    needs=[Condition(through("step", needed.holds), needed.refusal) for needed in GOES_ON],
    locks=["step__plan"],
    back=Correction("result.record_step"),
)
