"""A year in which problems were raised, and whose plan has no rectification."""

import pytest
from django.urls import reverse

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.queries import rules_of
from tests.evaluation.cycle.rectification.five import FIVE, LAMPS, raise_five
from tests.people import sign_in
from tests.workflows.test_open_measures import after_the_meeting, report_of, year_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
OFFER = "增加整改阶段"


def test_the_stage_is_offered_on_its_own_sheet_and_not_on_the_page_of_the_year(people):
    plan = year_of(people, stages=["opinions", "feedback"])
    raise_five(after_the_meeting(plan))
    pages = [sign_in(people.insider).get(reverse(name, args=[plan.code])) for name in ("year_of", "measures_sheet")]
    assert [OFFER in page.text for page in pages] == [False, True]
    plan.refresh_from_db()
    assert "rectification" not in rules_of(plan).stages


@pytest.mark.parametrize("has_stage", [False, True])
def test_the_problems_can_be_ticked_beside_the_report_and_are_not_printed_unticked(people, has_stage):
    plan = year_of(people, stages=["opinions", "feedback", *["rectification"] * has_stage])
    raise_five(after_the_meeting(plan))
    page = sign_in(people.insider).get(reverse("write_paper", args=[plan.code, "upward"]))
    assert [problem in page.text for problem in FIVE] == [True] * 5
    assert [problem for problem in FIVE if problem in report_of(plan)] == []


def test_a_problem_about_two_deputies_is_offered_once_and_counted_twice(people):
    plan = year_of(people, stages=["opinions", "feedback"])
    about = after_the_meeting(plan)
    heard_on, other = raise_five(about)[LAMPS].heard_on, plan.assessments.exclude(pk=about.pk).get()
    Opinion.objects.create(assessment=other, text=f"{LAMPS}。", heard_on=heard_on, is_problem=True, state="kept")
    text = sign_in(people.insider).get(reverse("write_paper", args=[plan.code, "upward"])).text
    assert (text.count(LAMPS), report_of(plan).count("共提出问题6项")) == (1, 1)
