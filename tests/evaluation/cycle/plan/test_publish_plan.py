from dataclasses import replace
from datetime import date, timedelta

import pytest

from evaluation.cycle.plan import validation
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.publishing import digest, publish_plan
from evaluation.cycle.plan.errors import NobodyReports, NotADraft
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.states import PlanState, Stage
from tests.people import People


def test_publishing_keeps_the_digest_of_what_it_freezes(plan: Plan, people: People) -> None:
    assert plan.state == PlanState.RUNNING
    assert plan.published_by == people.insider
    assert plan.frozen_digest == digest(plan)
    plan.parameters["scale"]["value"] = ["好", "差"]
    assert plan.frozen_digest != digest(plan)


def test_a_plan_without_deputies_is_not_published(people: People) -> None:
    draft = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    with pytest.raises(NobodyReports):
        publish_plan(plan=draft, by=people.insider)


def test_a_plan_is_published_once(plan: Plan, people: People) -> None:
    with pytest.raises(NotADraft):
        publish_plan(plan=plan, by=people.insider)


@pytest.mark.parametrize("past", [-1, 0, 1])
def test_lengths_and_days_of_a_plan_may_reach_their_limits(draft, past):
    rules, day = Rules.of(draft.parameters), date(2026, 11, 20)
    early = day - timedelta(past)
    errors = [
        validation.rule_errors(replace(rules, scale=(*rules.scale, "好" * (20 + past)))),
        validation._other_errors(replace(rules, word_limit=2000, word_minimum=2000 + past)),
        validation._items(["履" * (200 + past)]),
        validation._order({Stage.MEETING: (day, early)}, "cycle"),
        validation._order({Stage.DRAFTING: (day, day), Stage.MEETING: (early, early)}, "cycle"),
    ]
    assert [len(each) for each in errors] == [past > 0] * 5
