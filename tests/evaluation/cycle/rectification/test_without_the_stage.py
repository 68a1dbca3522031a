"""A year in which problems were raised, and whose plan has no rectification."""

import pytest
from django.urls import reverse

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.queries import rules_of
from tests.evaluation.cycle.rectification.five import FIVE, LAMPS, raise_five
from tests.people import sign_in
from tests.workflows.test_open_measures import after_the_meeting, year_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
OFFER = "增加整改阶段"


def test_a_declined_offer_leaves_the_page_of_the_year_and_can_still_be_taken(people):
    plan = year_of(people, stages=["opinions", "feedback"])
    raise_five(after_the_meeting(plan))
    clerk, answer = sign_in(people.insider), reverse("add_rectification", args=[plan.code])
    assert "本年度不需要" in clerk.get(reverse("year_of", args=[plan.code])).text
    year = clerk.post(answer, {"decline": "", "last_day": ""}, follow=True)
    assert ("调整方案" in year.text, OFFER in year.text) == (True, False)
    sheet = clerk.get(reverse("measures_sheet", args=[plan.code])).text
    assert (OFFER in sheet, "本年度不需要" in sheet) == (True, False)
    plan.refresh_from_db()
    assert "rectification" not in rules_of(plan).stages


@pytest.mark.parametrize("has_stage", [False, True])
def test_the_problems_stand_beside_the_box_that_has_no_draft(people, has_stage):
    plan = year_of(people, stages=["opinions", "feedback", *["rectification"] * has_stage])
    raise_five(after_the_meeting(plan))
    page = sign_in(people.insider).get(reverse("write_paper", args=[plan.code, "upward"]))
    assert [problem in page.text for problem in FIVE] == [not has_stage] * 5
    assert not any(problem in block.text for block in page.context["blocks"] for problem in FIVE)


def test_a_problem_about_two_deputies_says_that_it_counts_twice(people):
    plan = year_of(people, stages=["opinions", "feedback"])
    about = after_the_meeting(plan)
    heard_on, other = raise_five(about)[LAMPS].heard_on, plan.assessments.exclude(pk=about.pk).get()
    Opinion.objects.create(assessment=other, text=f"{LAMPS}。", heard_on=heard_on, is_problem=True, state="kept")
    text = sign_in(people.insider).get(reverse("write_paper", args=[plan.code, "upward"])).text
    assert (text.count(LAMPS), text.count("计2项"), text.count("共提出问题6项")) == (1, 1, 1)
