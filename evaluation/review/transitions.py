"""Who may do what in a review, beyond what the stages of the year allow."""

from evaluation.core.transitions import Transition
from evaluation.plan.queries import assessments
from evaluation.plan.relations import interested, reviewer
from evaluation.plan.states import Stage
from evaluation.plan.steps import in_plan
from evaluation.plan.transitions import in_open_year

RECORD_STEP = Transition(
    "review.record_step",
    rows=assessments,
    who=reviewer,
    never=interested,
    needs=[*in_open_year(""), in_plan(Stage.INVESTIGATION)],
    locks=["plan"],
)
