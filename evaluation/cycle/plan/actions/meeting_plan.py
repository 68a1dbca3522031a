"""The plan behind a single meeting: its name, its day and the rules of its vote. The office never sees it as a plan."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.seats.terms import term_on
from evaluation.cycle.plan.actions.choose_deputies import report_in_year
from evaluation.cycle.plan.actions.common import replace_schedule
from evaluation.cycle.plan.actions.publish_plan import digest
from evaluation.cycle.plan.errors import InvalidPlan, VoteFixesRules
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import FROZEN, PARAMETERS, with_defaults, with_objections
from evaluation.cycle.plan.parties import usual_evaluators
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import PlanState, Process, Source, Stage, SubjectKind
from evaluation.cycle.plan.transitions import CREATE_FOR_MEETING, REVISE_FOR_MEETING
from evaluation.cycle.plan.validation import find_errors
from voting.models import Poll
from voting.states import State

LONGEST_TITLE = 120
Parameters = dict[str, Mapping[str, Any]]


@action(CREATE_FOR_MEETING)
def create_meeting_plan(
    *,
    congress: Congress,
    title: str,
    day: date,
    by: Membership,
    rules: Mapping[str, Any] | None = None,
    subjects: str = SubjectKind.DEPUTY,
) -> Logged[Plan]:
    """A draft that needs only its subjects before `publish_plan`. Raises InvalidPlan, TextTooLong.

    `rules`: values by the keys of `parameters.Rules`, as a plan stores them.
    """
    plan = Plan.objects.create(
        congress=congress,
        term=term_on(congress.pk, day),
        year=day.year,
        process=Process.MEETING,
        subjects=SubjectKind(subjects).value,
        title=clean_text(title, LONGEST_TITLE),
        parameters=_checked(_usual_rules(congress, subjects), rules or {}, day),
    )
    replace_schedule(plan, {Stage.MEETING: (day, day)})
    return Logged(plan, {"day": day.isoformat()}, about=plan)


@action(REVISE_FOR_MEETING)
def revise_meeting_plan(
    *, plan: Plan, title: str, day: date, by: Membership, rules: Mapping[str, Any] | None = None
) -> Logged[Plan]:
    """Change the name, the day and any rule. Raises InvalidPlan, TextTooLong, ReportsTwice, VoteFixesRules."""
    parameters = _checked(with_defaults(plan.parameters), rules or {}, day)
    changed = sorted(key for key, entry in with_defaults(plan.parameters).items() if parameters[key] != entry)
    if FROZEN.intersection(changed) and _has_vote(plan):
        raise VoteFixesRules
    plan.title, plan.year, plan.parameters = clean_text(title, LONGEST_TITLE), day.year, parameters
    replace_schedule(plan, {Stage.MEETING: (day, day)})
    if plan.state == PlanState.RUNNING:
        report_in_year(plan, list(taking_part(plan)))
        plan.frozen_digest = digest(plan)
    plan.lock_version += 1
    plan.save()
    return Logged(plan, {"day": day.isoformat(), "rules": " ".join(changed), "digest": plan.frozen_digest})


def _usual_rules(congress: Congress, subjects: str) -> Parameters:
    """With values for the rules that a scheme would state, since a single meeting has none."""
    values = {
        "evaluators": usual_evaluators(congress.level, about_deputies=subjects == SubjectKind.DEPUTY),
        "reporting_level": [str(congress.level)],
        "period": "since_elected",
        "sequence": ["report", "questions", "vote"],
        "scale": ["满意", "基本满意", "不满意"],
        "announce": "on_the_spot",
        "reviewed_by": "office",
        **{key: rule.at_first for key, rule in PARAMETERS.items() if rule.off_at_first},
    }
    return with_defaults({key: _entry(value, Source.DEFAULT) for key, value in values.items()})


def _entry(value: object, source: Source) -> dict[str, object]:
    return {"value": value, "source": source.value, "basis": ""}


def _checked(parameters: Parameters, rules: Mapping[str, Any], day: date) -> Parameters:
    if unknown := rules.keys() - PARAMETERS.keys():
        raise KeyError(min(unknown))
    own: Parameters = {
        key: _entry(value, Source.LOCAL) for key, value in rules.items() if value != parameters[key]["value"]
    }
    own = dict(with_objections(own))
    if errors := find_errors({**parameters, **own}, [], {Stage.MEETING: (day, day)}, process=Process.MEETING):
        raise InvalidPlan(errors)
    return {**parameters, **own}


def _has_vote(plan: Plan) -> bool:
    polls = Poll.objects.filter(code__in=plan.meetings.values("poll_code")).exclude(state=State.VOID)
    return polls.exists() or plan.assessments.filter(result__isnull=False).exists()
