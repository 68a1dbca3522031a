import pytest

from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.models import Assessment, Plan
from tests.factories import publish
from tests.people import People
from tests.replay import replayed


@pytest.fixture
@replayed
def draft(people: People) -> Plan:
    """The town's draft for 2026, with two deputies of two groups chosen."""
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    choose_deputies(plan=plan, mandates=[people.deputy_mandate, people.other_mandate], by=people.insider)
    return plan


@pytest.fixture
@replayed
def plan(draft: Plan, people: People) -> Plan:
    """The same plan, published."""
    return publish(plan=draft, by=people.insider)


@pytest.fixture
def assessment(plan: Plan, people: People) -> Assessment:
    """`people.deputy` in the published plan."""
    return plan.assessments.get(mandate=people.deputy_mandate)
