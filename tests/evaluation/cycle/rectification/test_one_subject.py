"""One deputy's sheet has the decisions for which the sheet of the whole plan has no row."""

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.statements.problems import ProblemCounts
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.models import Item, ListClosing
from evaluation.cycle.rectification.problems.account import account_of
from tests.evaluation.cycle.rectification.deciding import fill, sheet_about
from tests.evaluation.cycle.rectification.five import CLINIC, EXIT, LAMPS, ROAD, WATER, listed, planned, raise_five
from tests.evaluation.cycle.result.sheets import days_ago
from tests.people import sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def five(assessment):
    return raise_five(assessment)


def test_the_named_reviewer_decides_and_approves_but_enters_no_measure(assessment, five, people):
    proposal = planned(listed(five[ROAD], people.deputy), people.deputy)
    listed(five[LAMPS], people.deputy)
    tab = sheet_about(assessment, people.colleague)
    assert proposal.measure in tab.text
    assert [name for name, _value in tab.entries() if name.endswith(("measure", "day"))] == []
    fill(tab, ROAD, problem="通村公路积水", due_on=days_ago(-7))
    fill(tab, LAMPS, problem=CLINIC)
    saved = fill(tab, EXIT, reason="属省级规划事项").press()
    assert saved.status == 302, saved.root.xpath("//*[@class='errorlist']//text()")
    assert account_of(assessment).counts == ProblemCounts(still_open=3, merged=1, not_taken_up=1)
    assert Item.objects.filter(problem="通村公路积水", is_proposal=False, due_on=days_ago(-7)).exists()


def test_a_problem_of_a_deputy_who_left_is_declined_or_joins_a_listed_one(assessment, five, people):
    planned(listed(five[ROAD], people.insider), people.insider)
    Assessment.objects.filter(pk=assessment.pk).update(participation="withdrawn")
    tab = sheet_about(assessment, people.insider)
    refused = fill(tab.copy(), WATER, problem="供水压力不足").press()
    assert (refused.status, len(refused.root.xpath("//input[contains(@name, '-reason')][@aria-invalid]"))) == (422, 1)
    fill(tab, EXIT, reason="已转下一任代表")
    assert fill(tab, LAMPS, problem=ROAD).press().status == 302
    assert account_of(assessment).counts == ProblemCounts(still_open=1, merged=1, not_taken_up=1, undecided=2)


def test_declining_a_late_problem_leaves_the_list_closed(assessment, five, people):
    ListClosing.objects.create(assessment=assessment, turn=1, closed_at=timezone.now(), closed_by=people.insider)
    assert fill(sheet_about(assessment, people.insider), EXIT, reason="另案办理").press().status == 302
    assert account_of(assessment).counts == ProblemCounts(not_taken_up=1, undecided=4)
    assert ListClosing.objects.get().reopened_at is None


def test_the_office_lists_nothing_by_the_deputys_ticks(assessment, five, people):
    ticked = {"raised": f"opinion-{five[ROAD].pk}"}
    answer = sign_in(people.insider).post(reverse("add_item", args=[assessment.code]), ticked)
    assert (answer.status_code, Item.objects.exists()) == (422, False)
