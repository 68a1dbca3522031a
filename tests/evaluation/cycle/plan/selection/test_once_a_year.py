"""Nobody reports twice in a year for one mandate; cancelled plans do not count."""

from collections.abc import Callable

import pytest
from django.db import IntegrityError
from django.test import Client

from evaluation.base.roster.models import Mandate, Membership
from evaluation.cycle.plan.actions.assessments import defer_assessment, rejoin_round, replace_assessment
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.errors import ReportsTwice, WrongDeputies
from evaluation.cycle.plan.models import Plan
from tests.factories import publish
from tests.people import People


def draft_with(people: People, mandate: Mandate) -> Plan:
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    choose_deputies(plan=plan, mandates=[mandate], by=people.insider)
    return plan


@pytest.mark.slow
def test_two_drafts_may_name_a_deputy_and_one_is_published(people: People) -> None:
    one, other = (draft_with(people, people.deputy_mandate) for _ in range(2))
    one = publish(plan=one, by=people.insider)
    with pytest.raises(ReportsTwice, match="唐小溪已列入本年度方案"):
        publish(plan=other, by=people.insider)
    cancel_plan(plan=one, reason="重新制定", by=people.insider)
    publish(plan=other, by=people.insider)


def test_whoever_reports_by_another_plan_is_not_chosen(people: People) -> None:
    publish(plan=draft_with(people, people.deputy_mandate), by=people.insider)
    with pytest.raises(WrongDeputies, match="唐小溪已列入本年度方案"):
        draft_with(people, people.deputy_mandate)


@pytest.mark.slow
def test_a_refused_list_keeps_its_ticks(people: People, signed_in: Callable[[Membership], Client]) -> None:
    publish(plan=draft_with(people, people.deputy_mandate), by=people.insider)
    other = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    ticked = {people.deputy_mandate.pk, people.leader_mandate.pk}
    browser, page = signed_in(people.insider), f"/plans/{other.code}/deputies/"
    seen = browser.get(page).context["choosing"].fingerprint
    answer = browser.post(page, {"mandate": list(ticked), "seen": seen})
    assert answer.status_code == 409
    assert answer.context["choosing"].chosen == ticked


@pytest.mark.slow
def test_whoever_was_deferred_comes_back_only_while_no_other_plan_has_them(people: People) -> None:
    one = publish(plan=draft_with(people, people.deputy_mandate), by=people.insider)
    about = one.assessments.get()
    defer_assessment(assessment=about, reason="住院", by=people.insider)
    other = publish(plan=draft_with(people, people.deputy_mandate), by=people.insider)
    with pytest.raises(ReportsTwice):
        rejoin_round(assessment=about, reason="已出院", by=people.insider)
    third = publish(plan=draft_with(people, people.other_mandate), by=people.insider)
    with pytest.raises(ReportsTwice):
        replace_assessment(
            assessment=third.assessments.get(), mandate=people.deputy_mandate, reason="辞职", by=people.insider
        )
    assert other.assessments.get().reports_in == 2026


@pytest.mark.slow
def test_the_database_holds_it(people: People) -> None:
    one = publish(plan=draft_with(people, people.deputy_mandate), by=people.insider)
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    with pytest.raises(IntegrityError):
        plan.assessments.create(mandate=people.deputy_mandate, reports_in=one.year)
