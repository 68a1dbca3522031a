"""Everybody tries every action of every stage at random, also two people at the same moment."""

import inspect
import random
import threading
from collections.abc import Callable
from typing import Any

import pytest
from django.db import connection, transaction
from django.db.models import Model

from documents.errors import Refusal
from evaluation.core.errors import NotAllowed
from evaluation.core.models import AuditEvent
from evaluation.core.transitions import Transition, allowed
from evaluation.plan.models import Plan
from evaluation.plan.states import PlanState
from evaluation.rectification.actions import carry_over_items
from evaluation.rectification.models import Item
from evaluation.rectification.states import ItemState
from evaluation.rectification.transitions import CARRY_OVER
from evaluation.report.models import DutyReport
from evaluation.report.states import ReportState
from evaluation.roster.models import Membership
from tests.architecture.test_closed_years import CLOSED, STAGES, actions_of, given, told
from tests.evaluation.report.test_report_transitions import ALL, DO, GIVEN, everybody, make_report
from tests.factories import make_assessment, make_plan
from tests.people import People

Action = Callable[..., object]


def with_transition() -> list[tuple[str, str, Action, Transition[Any]]]:
    """Stage, name, function and transition of every action that has one."""
    actions = [(stage, name, action) for stage in STAGES for name, action in actions_of(stage)]
    return [(*found, vars(found[2])["transition"]) for found in actions if "transition" in vars(found[2])]


def refusals_of(transition: Transition[Any], by: Membership) -> tuple[type[Refusal], ...]:
    """What the transition itself refuses with; everything else is refused by the action."""
    return (NotAllowed, *(condition.refusal for condition in transition.conditions(by)))


def answer_of(action: Action, **arguments: Any) -> Refusal | None:
    try:
        action(**arguments)
    except Refusal as refusal:
        return refusal
    return None


def gone(known: dict[str, Any]) -> bool:
    rows = [row for row in known.values() if isinstance(row, Model)]
    return not all(type(row)._base_manager.filter(pk=row.pk).exists() for row in rows)


@pytest.mark.once
@pytest.mark.parametrize("seed", range(2))
def test_what_is_offered_can_be_done_and_nothing_else(people: People, seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 - a walk, no secret
    known, tried, done = given(people), with_transition(), set()
    for _ in range(250):
        stage, name, action, transition = chance.choice(tried)
        by = chance.choice(list(everybody(people).values()))
        rows = {key: known.get(key) for key in ("attendee", *inspect.signature(action).parameters)}
        known |= {key: type(row)._base_manager.get(pk=row.pk) for key, row in rows.items() if isinstance(row, Model)}
        row = known[next(iter(inspect.signature(action).parameters))]
        offered, state = allowed(by, transition, row), getattr(row, "state", None)
        with transaction.atomic():
            answer = answer_of(action, **told(stage, name, action, known) | {"by": by})
            # the others are tried in an open year, on the same rows
            transaction.set_rollback(transition.to in CLOSED or (answer is None and gone(known)))
        refused_by_rule = isinstance(answer, refusals_of(transition, by))
        assert refused_by_rule != offered, f"{name} by {by} while {state}: offered is {offered}, the answer: {answer}"
        if answer is None:
            done.add(name)
    assert len(done) > 5


@pytest.mark.once
@pytest.mark.parametrize("state", ItemState)
def test_what_is_offered_is_carried_over_and_nothing_else(people: People, state: ItemState) -> None:
    """The action takes many rows and passes over those that it may not move, so a walk would meet no refusal."""
    last, following = (make_assessment(make_plan(people.town, year=y), people.leader_mandate) for y in (2026, 2027))
    item = Item.objects.create(assessment=last, problem="走访偏少", source="opinion", state=state)
    Plan.objects.filter(year=2026).update(state=PlanState.FINISHED)
    able = set()
    for by in everybody(people).values():
        offered = allowed(by, CARRY_OVER, item)
        with transaction.atomic():
            moved = [new.came_from for new in carry_over_items(assessments=[following], by=by)]
            found = moved, Item.objects.get(pk=item.pk).state
            transaction.set_rollback(True)
        assert found == (([item], ItemState.CARRIED_OVER) if offered else ([], state)), by
        if moved:
            able.add(by)
    assert (people.insider in able) == (state not in {ItemState.CLOSED, ItemState.CARRIED_OVER})
    assert not able & {people.colleague, people.stranger}  # the item is about the former


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("seed", range(8))
def test_two_people_at_once_leave_a_history_that_one_after_the_other_could_have_made(people: People, seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 - a walk, no secret
    report = make_report(people, state=chance.choice([ReportState.SUBMITTED, ReportState.RETURNED]))
    first_state, last = report.state, AuditEvent.objects.latest("pk").pk
    barrier = threading.Barrier(2)

    def act(name: str, by: Membership) -> None:
        try:
            facts = GIVEN[name](DutyReport.objects.get(pk=report.pk))
            barrier.wait()
            DO[name](report=report, by=by, **facts)
        except Refusal:
            pass
        finally:
            connection.close()

    names = chance.sample(["SUBMIT", "WITHDRAW", "ACCEPT", "RETURN"], 2)
    threads = [threading.Thread(target=act, args=(name, people.insider)) for name in names]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    state: str = first_state
    by_name = {transition.name: transition for transition in ALL.values()}
    for event in AuditEvent.objects.filter(pk__gt=last, target_type="report.dutyreport"):
        transition = by_name[event.action]
        assert state in transition.within, f"{event.action} while {state}"
        state = transition.to or state
    report.refresh_from_db()
    assert report.state == state
