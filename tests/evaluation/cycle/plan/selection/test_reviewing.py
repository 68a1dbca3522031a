"""Who reviews, informs, answers and signs off: one rule of the plan, known before it is published."""

import re
from collections.abc import Callable

import pytest
from django.test import Client
from django.utils import timezone

from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.actions.assessments import defer_assessment, name_reviewer, rejoin_round
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.errors import NobodyReviews, UnfitReviewer
from evaluation.cycle.plan.models import Plan
from tests.factories import publish
from tests.people import People, join

pytestmark = pytest.mark.slow
SignedIn = Callable[[Membership], Client]


def draft_of(people: People, *mandates: Mandate, scheme: str = "town", **rules: object) -> Plan:
    plan = create_plan(congress=people.town, scheme=scheme, year=2026, by=people.insider)
    parameters = {key: {"value": value} for key, value in {"reporting_level": ["town", "district"], **rules}.items()}
    plan = edit_plan(plan=plan, lock_version=plan.lock_version, parameters=parameters, by=people.insider)
    choose_deputies(plan=plan, mandates=mandates, by=people.insider)
    return plan


def reviewers_of(plan: Plan) -> list[Membership | None]:
    return [about.reviewer for about in plan.assessments.order_by("order").select_related("reviewer")]


def test_the_scheme_says_who_reviews_and_not_the_roster(people: People) -> None:
    """The county gives the work to its office although the roster has leaders of groups."""
    county = publish(plan=draft_of(people, people.deputy_mandate, scheme="county"), by=people.insider)
    assert reviewers_of(county) == [None]
    cancel_plan(plan=county, reason="重新制定", by=people.insider)
    town = publish(plan=draft_of(people, people.deputy_mandate, people.other_mandate), by=people.insider)
    assert reviewers_of(town) == [people.colleague, people.other_leader]


def test_nobody_reviews_whoever_is_evaluated_together_with_them_unless_the_plan_says_so(people: People) -> None:
    chosen = (people.deputy_mandate, people.leader_mandate, people.other_mandate)
    strict = publish(plan=draft_of(people, *chosen), by=people.insider)
    assert reviewers_of(strict) == [None, None, people.other_leader]
    cancel_plan(plan=strict, reason="重新制定", by=people.insider)
    lenient = publish(plan=draft_of(people, *chosen, peers_review=True), by=people.insider)
    assert reviewers_of(lenient) == [people.colleague, None, people.other_leader]


def test_the_page_before_publishing_says_who_reviews_each_deputy(people: People, signed_in: SignedIn) -> None:
    plan = draft_of(people, people.leader_mandate, people.other_mandate)
    page = signed_in(people.insider).get(f"/plans/{plan.code}/publish/").content.decode()
    assert re.findall(r"<small>审阅：(\w+)", page) == ["办公室", "温向阳"]
    of_one = signed_in(people.insider).get(f"/reporting/{plan.assessments.get(mandate=people.other_mandate).code}/")
    assert "<dd>温向阳</dd>" in of_one.content.decode()


def test_a_substitute_is_named_before_publishing_and_stays(people: People, signed_in: SignedIn) -> None:
    plan = draft_of(people, people.leader_mandate)
    about = plan.assessments.get()
    answer = signed_in(people.insider).post(f"/reporting/{about.code}/reviewer/", {"reviewer": people.other_leader.pk})
    assert answer.status_code == 302
    assert reviewers_of(publish(plan=plan, by=people.insider)) == [people.other_leader]


def test_people_still_to_be_named_are_asked_for_when_publishing(people: People, signed_in: SignedIn) -> None:
    plan = draft_of(people, people.deputy_mandate, people.other_mandate, reviewed_by="person")
    name_reviewer(assessment=plan.assessments.all()[0], reviewer=people.colleague, by=people.insider)
    with pytest.raises(NobodyReviews) as refused:
        publish(plan=plan, by=people.insider)
    assert refused.value.facts["names"] == "阿依古丽·买买提"
    office, address = signed_in(people.insider), f"/plans/{plan.code}/publish/"
    seen = office.get(address).context["form"]["seen"].value()
    assert office.post(address, {"seen": seen, "reviewer": people.other_leader.pk}).status_code == 302
    assert reviewers_of(plan) == [people.colleague, people.other_leader]


def test_an_office_whose_only_clerk_is_evaluated_has_to_name_somebody(people: People) -> None:
    join(people.insider.user, people.town, Role.DEPUTY, people.other_mandate)
    plan = draft_of(people, people.deputy_mandate, people.other_mandate, scheme="county")
    with pytest.raises(NobodyReviews):
        publish(plan=plan, by=people.insider)
    with pytest.raises(UnfitReviewer):
        publish(plan=plan, by=people.insider, reviewer=people.insider)
    assert reviewers_of(publish(plan=plan, by=people.insider, reviewer=people.colleague)) == [people.colleague] * 2


def test_a_leader_who_comes_in_later_gives_the_colleagues_up(people: People) -> None:
    plan = publish(plan=draft_of(people, people.deputy_mandate, people.leader_mandate), by=people.insider)
    leader = plan.assessments.get(mandate=people.leader_mandate)
    defer_assessment(assessment=leader, reason="住院", by=people.insider)
    name_reviewer(assessment=plan.assessments.all()[0], reviewer=people.colleague, by=people.insider)
    rejoin_round(assessment=leader, reason="已出院", by=people.insider)
    assert reviewers_of(plan) == [None, None]


def test_a_leader_who_reports_is_not_offered_and_the_pages_say_why(people: People, signed_in: SignedIn) -> None:
    plan = publish(plan=draft_of(people, people.deputy_mandate, people.leader_mandate), by=people.insider)
    office, about = signed_in(people.insider), plan.assessments.get(mandate=people.deputy_mandate)
    page = office.get(f"/reporting/{about.code}/")
    offered = page.context["forms"]["reviewer"].fields["reviewer"].queryset
    assert people.colleague not in offered
    assert people.other_leader in offered
    assert f"本人也接受评议、须回避的：{people.colleague.user.name}" in page.text
    assert "小组没有可以审阅的组长时" in office.get(f"/plans/{plan.code}/").text


def test_publishing_offers_no_reviewer_who_would_be_refused(people: People, signed_in: SignedIn) -> None:
    join(people.insider.user, people.town, Role.DEPUTY, people.other_mandate)
    plan = draft_of(people, people.other_mandate, reviewed_by="person", approved_by="nobody")
    office, address = signed_in(people.insider), f"/plans/{plan.code}/publish/"
    offered = office.get(address).context["form"].fields["reviewer"].queryset
    assert people.insider not in offered
    assert people.colleague in offered
    Membership.objects.filter(role=Role.GROUP_LEADER).update(ended_at=timezone.now())
    page = office.get(address)
    assert "reviewer" not in page.context["form"].fields
    assert "请先给一位同事开设经办人身份" in page.text
