"""A town whose plan has no rectification follows its problems all the same, in a handful of clicks."""

import pytest
from django.urls import reverse

from evaluation.cycle.rectification.models import Item
from tests.e2e.counting import Effort
from tests.e2e.problems import declines, row_of
from tests.evaluation.cycle.rectification.five import CODES, EXIT, LAMPS, ROAD, raise_five
from tests.workflows.test_open_measures import after_the_meeting, measure, year_of

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_stage_is_added_and_a_measure_ticked_in_six_clicks(people, desk, phone):
    plan = year_of(people, stages=["opinions", "feedback"])
    raise_five(after_the_meeting(plan))
    clerk, small = desk(people.insider, first_visit=True), phone(people.insider)
    effort, year = Effort(clerk), reverse("measures_sheet", args=[plan.code])
    small.opens(year)
    clerk.opens(year).presses("增加整改阶段")
    for problem in CODES.keys() - {EXIT}:
        row_of(clerk, problem).get_by_label("整改措施").fill("联系办理")
    declines(clerk, EXIT, "属省级规划事项")
    small.opens(reverse("measures_sheet", args=[plan.code]))
    clerk.looks().presses("保存").presses("整改", within=clerk.page.locator("nav.menu"))
    small.opens(reverse("progress_sheet", args=[plan.code]))
    clerk.page.locator("tbody").filter(has_text=ROAD).get_by_label("已办结").check()
    clerk.looks().presses("保存").sees("进展已记录")
    assert effort.clicks == 6, effort  # one of them unfolds the reason
    phone(people.deputy).opens(reverse("item", args=[Item.objects.get(problem=LAMPS).code])).presses("记为已办结")
    assert list(Item.objects.filter(state="closed").values_list("problem", flat=True)) == [ROAD, LAMPS]


def test_earlier_measures_are_answered_for_from_the_home_page(people, desk, phone):
    about = after_the_meeting(year_of(people))
    for problem in (ROAD, LAMPS):
        measure(about, problem, people.insider, days=-3)
    Item.objects.update(is_unconfirmed=True)
    phone(people.insider).opens(reverse("unconfirmed_sheet"))
    clerk = desk(people.insider).opens("/").presses("确认以往的整改措施")
    clerk.page.locator("tbody").filter(has_text=ROAD).get_by_label("已办结").check()
    clerk.looks().presses("保存")
    assert list(Item.objects.values_list("state", "is_unconfirmed")) == [("closed", False), ("under_way", False)]
