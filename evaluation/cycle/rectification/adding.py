"""A year whose plan has no rectification gets the stage when the first problem is raised, if the office wants it."""

from datetime import date, timedelta

from django.utils import timezone

from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.editing import amend_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import due_on, rules_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.transitions import AMEND
from evaluation.cycle.rectification.problems.raised import raised_about

_USUAL_TIME = timedelta(days=30)  # default: proposed as the time to draw up the measures


def may_add_stage(plan: Plan, by: Membership) -> bool:
    """Return whether a problem was raised in a year without rectification, and this person may amend its plan."""
    if not plan.is_year or Stage.RECTIFICATION in rules_of(plan).stages or not allowed(by, AMEND, plan):
        return False
    raised = raised_about(plan.assessments.order_by()).values()
    return any(candidate.is_problem for candidates in raised for candidate in candidates)


def proposed_last_day(plan: Plan) -> date:
    meeting_ends = due_on(plan, Stage.MEETING)
    return max(timezone.localdate(), meeting_ends or date.min) + _USUAL_TIME


def add_stage(*, plan: Plan, last_day: date, by: Membership) -> None:
    """Amend the plan so that it has rectification until `last_day`. Raises InvalidPlan, NotUnderWay."""
    stages = rules_of(plan).stages
    if Stage.RECTIFICATION in stages:
        return
    first_day = min(last_day, due_on(plan, Stage.MEETING) or last_day)
    amend_plan(
        plan=plan,
        lock_version=plan.lock_version,
        reason="评议中提出了问题，增加整改阶段",
        parameters={"stages": {"value": [*stages, Stage.RECTIFICATION.value]}},
        schedule={Stage.RECTIFICATION.value: (first_day, last_day)},
        by=by,
    )
