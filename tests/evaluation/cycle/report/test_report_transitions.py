"""The transitions of a report: one line says it for the button, for the action and for lists."""

import random
from collections.abc import Callable
from dataclasses import fields
from datetime import timedelta
from itertools import product
from typing import Any

import pytest

from documents.errors import Refusal
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.transitions import Logged, Transition, action, allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.report import actions, transitions
from evaluation.cycle.report.actions import freeze_version
from evaluation.cycle.report.errors import RevisedSince
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.queries import reports
from evaluation.cycle.report.states import ReportState
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People

pytestmark = pytest.mark.sweep
ALL: dict[str, Transition[DutyReport]] = {
    name: value for name, value in vars(transitions).items() if isinstance(value, Transition) and value.rows is reports
}
# the report of `deputy`, in the first group. Written by hand: who may do it, in which states.
# Nobody has reviewed it. Once somebody has accepted it, it cannot be withdrawn: see test_stages_on_offer.py.
TABLE = """
SAVE         insider deputy     | drafting returned
SAVE_VERSION insider deputy     | drafting submitted returned accepted
SUBMIT       insider deputy     | drafting returned
WITHDRAW     insider deputy     | submitted accepted
RESOLVE      insider deputy     | drafting returned
REMARK       insider colleague  | submitted
REMOVE_REMARK insider colleague | submitted
CITE         insider            | submitted accepted
REMOVE_CITATION insider         | submitted accepted
ACCEPT       insider colleague  | submitted
RETURN       insider colleague  | submitted accepted
EXTEND       insider colleague  | drafting submitted returned
TAKE_BACK                       |
TAKE_BACK_REVIEW                |
TAKE_BACK_EXTENSION             |
WAIVE                           |
TAKE_BACK_WAIVER                |
ADD_ORIGINAL insider            | submitted accepted
REMOVE_ORIGINAL                 |
"""
# what an action is given besides the report and who acts
GIVEN: dict[str, Callable[[DutyReport], dict[str, Any]]] = {
    "SAVE": lambda report: {"text": "一年来走访选民。", "lock_version": report.lock_version},
    "SAVE_VERSION": lambda _: {},
    "SUBMIT": lambda _: {"covered": [1]},
    "WITHDRAW": lambda _: {},
    "RESOLVE": lambda _: {"remark": 0, "resolved": True},
    "REMARK": lambda report: {"quote": report.text, "text": "请写具体"},
    "REMOVE_REMARK": lambda _: {"remark": 0},
    "CITE": lambda report: {"quote": actions.handed_in(report).text},
    "REMOVE_CITATION": lambda _: {"remark": 0},
    "ACCEPT": lambda _: {},
    "TAKE_BACK": lambda _: {},  # only of a recorded submission: see test_on_paper.py
    "TAKE_BACK_REVIEW": lambda _: {"reason": "点错了"},  # only after a review
    "TAKE_BACK_EXTENSION": lambda _: {"reason": "点错了"},  # only after an extension
    "ADD_ORIGINAL": lambda _: {"data": "初稿".encode(), "file_name": "述职报告.txt"},
    "REMOVE_ORIGINAL": lambda _: {},  # only of one that was added
    "WAIVE": lambda _: {"reason": "住院"},  # only after a return
    "TAKE_BACK_WAIVER": lambda _: {},
    "RETURN": lambda _: {"remarks": "请补充不足"},
    "EXTEND": lambda report: {"due_on": report.due_on + timedelta(days=1) if report.due_on else None, "reason": "住院"},
}
DO: dict[str, Callable[..., object]] = {
    "SAVE": actions.save_draft,
    "SAVE_VERSION": actions.save_version,
    "SUBMIT": actions.submit_report,
    "WITHDRAW": actions.withdraw_report,
    "RESOLVE": actions.resolve_remark,
    "REMARK": actions.remark_on_passage,
    "REMOVE_REMARK": actions.remove_remark,
    "CITE": actions.cite_passage,
    "REMOVE_CITATION": actions.remove_citation,
    "ACCEPT": actions.accept_report,
    "WAIVE": actions.waive_revision,
    "TAKE_BACK_WAIVER": actions.take_back_waiver,
    "RETURN": actions.return_report,
    "EXTEND": actions.extend_report,
    "ADD_ORIGINAL": actions.add_original,
    "REMOVE_ORIGINAL": actions.remove_original,
    "TAKE_BACK": actions.take_back_submission,
    "TAKE_BACK_REVIEW": actions.take_back_review,
    "TAKE_BACK_EXTENSION": actions.take_back_extension,
}


def everybody(people: People) -> dict[str, Membership]:
    found = {field.name: getattr(people, field.name) for field in fields(people)}
    return {name: who for name, who in found.items() if isinstance(who, Membership)}


def make_report(people: People, mandate: str = "deputy_mandate", **values: Any) -> DutyReport:
    """A report with a version that was handed in, in whatever state is asked for."""
    plan = make_plan(people.town, year=2026 - DutyReport.objects.count())
    assessment = make_assessment(plan, getattr(people, mandate))
    report = open_report(assessment=assessment, by=people.insider)
    for name, value in {"text": "初稿", **values}.items():
        setattr(report, name, value)
    report.save()
    freeze_version(report, people.insider, submitted=True)
    return report


def test_every_transition_is_open_to_whom_the_table_names(people: People) -> None:
    rows = {line.split()[0]: line.split("|") for line in TABLE.splitlines() if line}
    assert rows.keys() == ALL.keys()
    here = {state: make_report(people, state=state) for state in ReportState}
    wrong = []
    for (name, transition), (who, by), (state, report) in product(ALL.items(), everybody(people).items(), here.items()):
        expected = who in rows[name][0].split() and state in rows[name][1].split()
        if allowed(by, transition, report) != expected:
            wrong.append(f"{name} by {who} while {state}: the table says {expected}")
    assert not wrong, "\n".join(wrong)


def test_one_report_and_a_list_are_answered_alike(people: People) -> None:
    """As an object and as a Q; and whoever may not is told why."""
    for mandate in ("deputy_mandate", "other_mandate", "leader_mandate"):
        make_report(people, mandate, state=ReportState.SUBMITTED)
    Assessment.objects.filter(pk=make_report(people).assessment_id).update(participation=Participation.DEFERRED)
    Plan.objects.filter(pk=make_report(people, state="accepted").assessment.plan_id).update(state=PlanState.FINISHED)
    for transition, by in product(ALL.values(), everybody(people).values()):
        listed = set(transition.open_to(by))
        for report in reports():
            assert allowed(by, transition, report) == (report in listed)
            if report not in listed:
                with pytest.raises(Refusal) as refused:
                    transition.check(by, report)
                assert "%(" not in str(refused.value)


@pytest.mark.parametrize("seed", range(5))
def test_a_random_walk_keeps_to_the_chart(people: People, seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 - a walk, no secret
    report, done, before_reviews = make_report(people), 0, []
    for _ in range(80):
        report.refresh_from_db()
        name, by = chance.choice(list(ALL)), chance.choice(list(everybody(people).values()))
        transition, before, lines = ALL[name], report.state, AuditEvent.objects.count()
        may = allowed(by, transition, report)
        try:
            DO[name](report=report, by=by, **GIVEN[name](report))
        except RevisedSince:
            expected, written = before, 0
        except Refusal:
            assert not may, f"{name} was offered and refused"
            expected, written = before, 0
        else:
            assert may, f"{name} was done although it was not offered"
            expected, written = transition.to or before, int(name != "SAVE")
            before_reviews += [before] if name in {"ACCEPT", "RETURN"} else []
            expected = before_reviews.pop() if name == "TAKE_BACK_REVIEW" else expected
            done += 1
        report.refresh_from_db()
        assert (report.state, AuditEvent.objects.count() - lines) == (expected, written)
    assert done


def test_a_membership_that_has_ended_may_do_nothing(people: People) -> None:
    report = make_report(people)
    people.insider.ended_at = report.assessment.made_at
    assert not any(allowed(people.insider, transition, report) for transition in ALL.values())


def test_an_action_says_who_acts() -> None:
    with pytest.raises(TypeError, match="keywords only"):

        @action(transitions.SAVE)
        def save(report: DutyReport) -> Logged[DutyReport]:
            return Logged(report)
