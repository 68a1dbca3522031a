"""A year whose plan has no rectification gets the stage when the first problem is raised, if the office wants it."""

from collections import Counter
from datetime import date, timedelta

from django.utils import timezone

from evaluation.base.core.texts import bare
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
    return bool(problems_without_stage(plan, by))


def problems_without_stage(plan: Plan, by: Membership) -> list[tuple[str, int]]:
    """The problems of a year without rectification, as they were passed on, for whoever may amend its plan.

    Each has the number of subjects about whom it was raised: so often it counts.
    """
    if not plan.is_year or Stage.RECTIFICATION in rules_of(plan).stages or not allowed(by, AMEND, plan):
        return []
    raised = raised_about(plan.assessments.order_by()).values()
    problems = [one.problem for candidates in raised for one in candidates if one.is_problem]
    words = {bare(problem): problem for problem in problems}
    return Counter(words[bare(problem)] for problem in problems).most_common()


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
