import re
from collections.abc import Callable

import pytest
from django.test import Client

from evaluation.base.roster.models import Membership, PriorReport
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.errors import NotADraft, WrongDeputies
from evaluation.cycle.plan.models import Plan
from tests.factories import make_assessment, make_plan, make_result
from tests.people import People, make_deputy

SignedIn = Callable[[Membership], Client]


def test_exactly_the_chosen_report_in_this_order(draft: Plan, people: People) -> None:
    kept = draft.assessments.get(mandate=people.other_mandate)
    chosen = choose_deputies(plan=draft, mandates=[people.other_mandate, people.leader_mandate], by=people.insider)
    assert [a.mandate for a in chosen] == [people.other_mandate, people.leader_mandate]
    assert chosen[0] == kept
    assert chosen[0].group == people.second_group


def test_a_leader_chooses_for_the_own_group_only(draft: Plan, people: People) -> None:
    choose_deputies(plan=draft, mandates=[people.leader_mandate], by=people.colleague)
    assert {a.mandate for a in draft.assessments.all()} == {people.leader_mandate, people.other_mandate}
    with pytest.raises(WrongDeputies):
        choose_deputies(plan=draft, mandates=[people.other_mandate], by=people.colleague)


def test_everyone_who_cannot_report_is_named(draft: Plan, people: People) -> None:
    city = make_deputy(people.town, people.term, "市代表", level=Level.CITY)
    strange = people.strange_deputy.deputy
    assert strange is not None
    with pytest.raises(WrongDeputies) as refusal:
        choose_deputies(
            plan=draft,
            mandates=[city, strange.mandates.get(), people.deputy_mandate, people.deputy_mandate],
            by=people.insider,
        )
    assert len(refusal.value.errors) == 3
    assert draft.assessments.count() == 2


def test_the_choice_is_frozen_with_the_plan(plan: Plan, people: People) -> None:
    with pytest.raises(NotADraft):
        choose_deputies(plan=plan, mandates=[people.leader_mandate], by=people.insider)


def test_who_has_reported_is_not_ticked_again_and_the_year_is_shown(people: People, signed_in: SignedIn) -> None:
    """Whether the plan states how often everybody reports or, as the county's scheme, says nothing of it."""
    PriorReport.objects.create(mandate=people.deputy_mandate, year=2025)
    for scheme in ("town", "county"):
        plan = create_plan(congress=people.town, scheme=scheme, year=2026, by=people.insider)
        edit_plan(
            plan=plan,
            lock_version=0,
            parameters={"reporting_level": {"value": ["town", "district"]}},
            by=people.insider,
        )
        answer = signed_in(people.insider).get(f"/plans/{plan.code}/deputies/")
        choices = [choice for _group, _about, group in answer.context["choosing"].groups for choice in group]
        again = next(choice for choice in choices if choice.mandate == people.deputy_mandate)
        assert not again.checked
        assert "本届任期自2024年起，上次述职2025年" in answer.content.decode()
        assert any(choice.checked for choice in choices)


def test_who_was_heard_is_not_proposed_before_the_year_is_sealed(people: People, signed_in: SignedIn) -> None:
    heard = make_assessment(make_plan(people.town, scheme="county", year=2026), people.deputy_mandate)
    make_result(heard, ("满意", 28))
    plan = create_plan(congress=people.town, scheme="county", year=2027, by=people.insider)
    local = {"reporting_level": {"value": ["town", "district"]}}
    edit_plan(plan=plan, lock_version=0, parameters=local, by=people.insider)
    answer = signed_in(people.insider).get(f"/plans/{plan.code}/deputies/")
    assert "本届任期自2024年起，上次述职2026年" in answer.content.decode()
    assert people.deputy_mandate.pk not in answer.context["choosing"].chosen


def test_the_page_says_how_many_are_chosen(draft: Plan, people: People, signed_in: SignedIn) -> None:
    choose_deputies(plan=draft, mandates=[people.other_mandate], by=people.insider)
    page = signed_in(people.insider).get(f"/plans/{draft.code}/deputies/").content.decode()
    assert re.search(r"已选<output[^>]*>1</output>人", page)
