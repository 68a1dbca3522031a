"""Checks that an office's only year is what a release recorded under "year" in `known.json`.

`releases/0.7.0/write.py` says what each part holds. If a change alters a part on purpose, say here how it differs.
"""

import json
from dataclasses import asdict
from datetime import date

from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.base.roster.models import User
from evaluation.cycle.archive.models import KeptCopy, TypedSection
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.problems.sums import sums_by
from evaluation.cycle.rectification.queries import open_items, overdue
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.raised.gathering import everything_raised
from evaluation.outcomes.figures.county.account import account_of
from tests.upgrade.unchanged import check_papers

REFERRED = 3  # problems: one of each source. A sealed year goes on leaving them out.


def check(recorded: dict) -> None:
    """Compare the kept papers, the to-dos, what was raised and ticked, the measures and the figures."""
    User.objects.update(must_change_password=False, password_changed_at=timezone.now())  # so that pages answer
    check_papers(recorded)
    plan = Plan.objects.get()
    recorded = _with_referred(recorded, REFERRED if plan.state == PlanState.RUNNING else 0)
    parts = _todos() | _copies() | _what_was_said(plan) | _measures(plan) | _figures(plan)
    for name, facts in json.loads(json.dumps(parts, default=date.isoformat)).items():
        assert facts == recorded[name], f"{name} has changed: {_differences(recorded[name], facts)}"


def _with_referred(recorded: dict, referred: int) -> dict:
    """Return the record with so many referred problems counted as raised. The release left them out."""
    raised = recorded["return"]["problems_raised"] + referred
    return recorded | {
        "problems": recorded["problems"] | {"referred": referred},
        "return": recorded["return"] | {"problems_raised": raised},
    }


def _todos() -> dict:
    rows = Todo.objects.values_list("key", "role", "group", "deputy", "member", "due_on")
    return {"todos": {key: facts for key, *facts in rows}}


def _copies() -> dict:
    copies = KeptCopy.objects.filter(paper__file_name__endswith=".docx")
    issued = copies.filter(paper__letter__isnull=False)
    downloaded = copies.filter(is_sent=False).exclude(downloaded_at=None)
    return {"issued": [copy.code for copy in issued], "downloaded": [copy.code for copy in downloaded]}


def _what_was_said(plan: Plan) -> dict:
    raised = {
        thing.key: [thing.assessment_id, thing.source, thing.nature, thing.state, thing.wording, thing.reason]
        for things in everything_raised(plan.assessments.all()).values()
        for thing in things
    }
    ticked = {f"{typed.key} {typed.section}": typed.text for typed in TypedSection.objects.all()}
    return {"raised": raised, "ticked": ticked}


def _measures(plan: Plan) -> dict:
    return {
        "open_measures": {item.pk: [item.problem, item.measure, item.due_on] for item in open_items(plan)},
        "late_measures": sorted(item.pk for item in overdue(timezone.localdate())),
    }


def _figures(plan: Plan) -> dict:
    results = {
        result.assessment_id: [result.grade, [grade.count for grade in result.grades.all()]]
        for result in Result.objects.all()
    }
    problems = sums_by(plan.assessments.all(), "plan__year")[plan.year].counts
    own_return = account_of(plan.congress, plan.year).leaving(with_names=True).contents
    return {"results": results, "problems": asdict(problems), "return": own_return.as_json()}


def _differences(before: dict | list, after: dict | list) -> str:
    if isinstance(before, list) or isinstance(after, list):
        return f"{before} → {after}"
    changed = sorted(key for key in {*before, *after} if before.get(key) != after.get(key))
    return "; ".join(f"{key}: {before.get(key)} → {after.get(key)}" for key in changed)
