"""Who may do what in a review, beyond what the stages of the year allow."""

from evaluation.base.core.transitions import Transition
from evaluation.base.core.undoing.way_back import Correction
from evaluation.cycle.plan.queries import assessments
from evaluation.cycle.plan.relations import interested, of, reviewer
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import in_plan
from evaluation.cycle.plan.transitions import in_open_year
from evaluation.cycle.review.models import RecordedStep

RECORD_STEP = Transition(
    "review.record_step",
    rows=assessments,
    who=reviewer,
    never=interested,
    needs=[*in_open_year(""), in_plan(Stage.INVESTIGATION)],
    locks=["plan"],
    back=Correction("review.remove_step"),
)
REMOVE_STEP = Transition(
    "review.remove_step",
    rows=lambda: RecordedStep.objects.select_related("assessment__plan"),
    who=of(reviewer),
    never=of(interested),
    needs=in_open_year(),
    locks=["assessment__plan"],
    back=Correction("review.record_step"),
)
