"""Whoever is asked to do something may do it: for each to-do about a deputy and each reviewer that a plan can name."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any, NamedTuple

import pytest
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core import todos
from evaluation.base.core.todos import TodoKind, Who
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.report.actions import freeze_version
from tests.evaluation.cycle.report.test_report_transitions import everybody
from tests.factories import make_assessment, make_plan, make_result, open_report
from tests.people import People, join, sign_in
from workflows.flows import CycleFlow
from workflows.kinds import kinds
from workflows.nodes import FlowStep
from workflows.overview.inbox import todos_of

pytestmark = pytest.mark.sweep


class Deed(NamedTuple):
    """How far the deputy's year is, and the form that answers the to-do: its address, on what, with what."""

    report: str
    result: str
    item: str
    address: str
    data: Callable[[Item | None], dict[str, Any]]


def words(_: Item | None) -> dict[str, Any]:
    return {"text": "已核实。", "answer": "已核实。", "words-words": "已核实。", "remarks": ""}


def measure(item: Item | None) -> dict[str, Any]:
    day = timezone.localdate() + timedelta(days=3)
    facts = {
        "measure": "每月进站",
        "responsible": "唐小溪",
        "due_on": day,
        "lock_version": item.lock_version if item else 0,
    }
    return {f"measure-{name}": value for name, value in facts.items()}


DEEDS = {
    "report.draft": Deed("drafting", "", "", "submit_report", words),
    "report.revise": Deed("returned", "", "", "submit_report", words),
    "report.review": Deed("submitted", "", "", "accept_report", words),
    "outcome.feed_back": Deed("accepted", "graded", "", "feed_back", words),
    "outcome.acknowledge": Deed("accepted", "fed_back", "", "acknowledge_result", lambda _item: {}),
    "outcome.answer": Deed("accepted", "disputed", "", "answer_objection", words),
    "outcome.acknowledge_reply": Deed("accepted", "answered", "", "acknowledge_result", lambda _item: {}),
    "rectification.plan_items": Deed("accepted", "acknowledged", "open", "plan_item", measure),
    "rectification.carry_out": Deed("accepted", "acknowledged", "under_way", "hand_in_item", words),
    "rectification.sign_off": Deed("accepted", "acknowledged", "handed_in", "sign_off_item", words),
    "rectification.close": Deed("accepted", "acknowledged", "closed", "close_list", words),
}
OFFICE = None


def bring_to(about: Assessment, deed: Deed, by: Membership) -> Item | None:
    """The deputy's year as far as the to-do wants it."""
    report = open_report(assessment=about, by=by)
    report.text, report.state = "一年来走访选民。", deed.report
    report.save()
    freeze_version(report, by, submitted=True)
    if deed.result:
        told = timezone.now() if deed.result != "graded" else None
        result = make_result(about, ("优秀", 28), state=deed.result, notified_at=told)
        if deed.result == "disputed":
            result.objections.create(text="请复核。", raised_by=by)
    return (
        Item.objects.create(assessment=about, problem="走访偏少", source="question", state=deed.item)
        if deed.item
        else None
    )


def test_every_to_do_about_a_deputy_is_tried() -> None:
    asked = {kind.name for node in CycleFlow.instance.nodes() if isinstance(node, FlowStep) for kind in node.asks}
    # in test_outliving.py, test_remarks.py, test_letters.py, test_account.py and test_following.py
    of_account = {"rectification.decide_problems", "rectification.approve_items", "rectification.rule_on_disputes"}
    assert asked - of_account - {"rectification.word_items"} == DEEDS.keys() | {
        "rectification.list_problems",
        "rectification.end_items",
        "rectification.decide_for_leaver",
        "outcome.read_remarks",
        "outcome.hand_over",
    }


@pytest.mark.parametrize("kind", DEEDS)
@pytest.mark.parametrize("reviewer", ["colleague", "other_leader", OFFICE])
def test_whoever_is_asked_may_do_it(people: People, kind: str, reviewer: str | None) -> None:
    deed, about = DEEDS[kind], make_assessment(make_plan(people.town), people.deputy_mandate)
    about.reviewer = getattr(people, reviewer) if reviewer else None
    about.save()
    item = bring_to(about, deed, people.insider)
    todos.refresh(Assessment, [about.pk])
    asked = [who for who in everybody(people).values() if todos_of(who).filter(kind=kind).exists()]
    assert asked, "nobody is asked"
    for who in asked:
        browser = sign_in(who)
        assert browser.get(reverse(kinds()[kind][0].page, args=[about.code])).status_code == 200
        code = item.code if item and deed.address != "close_list" else about.code
        with transaction.atomic():
            answer = browser.post(reverse(deed.address, args=[code]), deed.data(item))
            transaction.set_rollback(True)
        assert answer.status_code == 302, f"{who} is asked for {kind} and refused"


def test_an_organiser_who_is_evaluated_is_not_asked_to_lead_the_vote_if_a_colleague_can(people: People) -> None:
    plan = make_plan(people.town, "county")
    make_assessment(plan, people.deputy_mandate)
    own = join(people.deputy.user, people.town, Role.ORGANISER)
    asked = TodoKind("cycle.ready", "筹备会议", "meetings", ()).ask(
        Who(Role.ORGANISER), plan, congress_id=plan.congress_id, period=period_of(plan)
    )
    asked.save()
    assert list(todos_of(people.insider)) == [asked]
    assert list(todos_of(own)) == []
    people.insider.ended_at = timezone.now()
    people.insider.save()
    assert list(todos_of(own)) == [asked], "somebody has to give a colleague the role: the page says so"
