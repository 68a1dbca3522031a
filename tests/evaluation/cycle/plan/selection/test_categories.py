"""The page for choosing deputies counts the roster's categories, and meets a scheme's numbers for them."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.presenters.choosing import Choosing
from evaluation.cycle.plan.selection.categories import quotas_in
from tests.factories import make_plan
from tests.people import sign_in

NO_RULE = {"every_years": 0, "once_a_term": False, "share_a_year": ""}


def test_a_number_belongs_to_the_whole_name_of_a_category():
    text = "共12人，其中公务员2人、企业负责人四名、事业单位负责人2人、农民代表1人。"
    categories = ["公务员", "企业负责人", "负责人", "农民", "工人", ""]
    assert quotas_in(text, categories) == {"公务员": 2, "企业负责人": 4, "农民": 1}


def test_the_proposal_meets_the_numbers_with_those_who_have_not_reported(people):
    Deputy.objects.filter(name__in=["苏映荷", "唐小溪", "温向阳"]).update(category="农民")
    people.leader_mandate.prior_reports.create(year=2025)
    plan = make_plan(people.town, coverage=NO_RULE)
    SchemeText.objects.create(plan=plan, text="安排述职的代表共1人，其中农民1人。", is_of_record=True)
    page = Choosing(plan, people.insider)
    assert page.chosen == {people.deputy_mandate.pk}
    totals = [(total.name, total.ticked, total.size, total.quota) for total in page.categories]
    assert totals == [("农民", 1, 3, 1), ("", 0, 1, None)]


def test_a_roster_without_categories_shows_none(people):
    assert Choosing(make_plan(people.town), people.insider).categories == []


@pytest.mark.slow
@pytest.mark.parametrize(("category", "is_applied"), [("农民", True), ("工人", False)])
def test_the_check_calls_the_numbers_unused_only_if_the_list_cannot_apply_them(people, category, is_applied):
    Deputy.objects.filter(name="唐小溪").update(category=category)
    plan = make_plan(people.town, coverage=NO_RULE)
    Plan.objects.update(state="draft")
    text = "述职评议实施方案\n安排述职的代表共1人，其中农民1人。\n述职报告不超过2000字。"
    SchemeText.objects.create(plan=plan, text=text, is_of_record=True)
    check = sign_in(people.insider).get(reverse("confirm_scheme", args=[plan.code])).context["check"]
    assert any("农民1人" in clause.text for clause in check.unused_rules) != is_applied
    assert any("农民1人" in topic.words for topic in check.topics()) == is_applied
