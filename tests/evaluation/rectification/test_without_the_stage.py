"""A year in which problems were raised, and whose plan has no rectification."""

import pytest
from django.urls import reverse

from evaluation.plan.queries import rules_of
from tests.evaluation.rectification.five import FIVE, raise_five
from tests.people import sign_in
from tests.workflows.test_open_until_done import after_the_meeting, year_of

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
