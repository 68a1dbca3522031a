"""The summary before publishing shows what papers will state."""

import pytest

from evaluation.cycle.plan.presenters.plan import PlanPage
from tests.factories import make_plan


@pytest.mark.parametrize("objections", [True, False])
def test_the_summary_shows_the_days_to_object_that_letters_will_state(people, objections):
    road = PlanPage(make_plan(people.town, objections=objections), people.insider).in_short[-1]["words"]
    assert ("异议的天数：5" in road) == objections
