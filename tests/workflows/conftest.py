"""A published plan whose cycle runs."""

from collections.abc import Callable
from contextlib import AbstractContextManager

import pytest

from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.models import Assessment, Plan
from tests.factories import publish
from tests.people import People
from tests.replay import replayed

# runs what waits for the commit at the end of the block: parents of finished child processes go on there
Committed = Callable[[], AbstractContextManager[object]]


def _want_objections_and_sign_off(plan: Plan) -> None:
    for rule in ("objections", "sign_off"):
        plan.parameters[rule] = {"value": True, "source": "local", "basis": ""}
    plan.save()


@pytest.fixture
def committed(django_capture_on_commit_callbacks: Callable[..., AbstractContextManager[object]]) -> Committed:
    return lambda: django_capture_on_commit_callbacks(execute=True)


@pytest.fixture
@replayed
def town_plan(people: People, committed: Committed) -> Plan:
    """The town's plan under way: one deputy in each of two groups. It has only the stages of the flow."""
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    plan.own_steps.all().delete()
    _want_objections_and_sign_off(plan)
    choose_deputies(plan=plan, mandates=[people.deputy_mandate, people.other_mandate], by=people.insider)
    with committed():
        return publish(plan=plan, by=people.insider)


@pytest.fixture
@replayed
def county_plan(people: People, committed: Committed) -> Plan:
    """A plan by the county's scheme under way, with the same two deputies heard by a committee."""
    plan = create_plan(congress=people.town, scheme="county", year=2026, by=people.insider)
    _want_objections_and_sign_off(plan)
    plan.parameters["reporting_level"]["value"] = ["town", "district"]
    plan.parameters["demanded"]["value"] = ["review", "archive", "reporting"]
    plan.save()
    choose_deputies(plan=plan, mandates=[people.deputy_mandate, people.other_mandate], by=people.insider)
    with committed():
        return publish(plan=plan, by=people.insider)


@pytest.fixture
def ours(town_plan: Plan, people: People) -> Assessment:
    """`people.deputy` in the town's plan."""
    return town_plan.assessments.get(mandate=people.deputy_mandate)


@pytest.fixture
def other(town_plan: Plan, people: People) -> Assessment:
    """`people.other_deputy`, of the second group."""
    return town_plan.assessments.get(mandate=people.other_mandate)
