"""A plan has objections and sign-off (销号) only where its scheme or its office wants them."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.actions.single_meetings import create_meeting_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.queries import left_open_before, open_items, overdue
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.presenters.one_result import ResultPage
from tests.evaluation.cycle.rectification.test_sheets import sheet
from tests.evaluation.cycle.single.typed import answers, confirming
from tests.factories import make_assessment, make_plan, make_result

SCHEME = (
    "述职方案\n一、方式\n代表向选民述职，述职报告不超过2000字。评测分优秀、称职、不称职三个等次。代表制定整改措施。"
)


def wanted(plan):
    rules = rules_of(plan)
    return rules.objections, rules.sign_off


def test_a_new_plan_has_neither(people):
    made = {"congress": people.town, "by": people.insider}
    plans = [
        create_plan(scheme="town", year=2026, **made),
        create_plan(scheme="county", year=2027, **made),
        read_plan(text=SCHEME, year=2028, **made),
        create_meeting_plan(title="评议会", day=date(2026, 11, 20), **made),
    ]
    assert {wanted(plan) for plan in plans} == {(False, False)}


def test_a_scheme_that_asks_for_them_has_them(people):
    text = SCHEME + "整改事项逐项销号。对测评结果有异议的，可以书面提出。"
    assert wanted(read_plan(congress=people.town, text=text, year=2026, by=people.insider)) == (True, True)


def test_an_office_that_sets_the_days_to_object_wants_objections(draft, people):
    plan = edit_plan(plan=draft, lock_version=0, parameters={"objection_days": {"value": 10}}, by=people.insider)
    assert wanted(plan) == (True, False)


@pytest.mark.slow
def test_a_single_meeting_has_what_its_page_asks_for(people, signed_in):
    confirming(signed_in(people.insider), reverse("hold_meeting"), answers(objections="on"))
    assert wanted(Plan.objects.get()) == (True, False)


def test_a_plan_stored_without_these_rules_keeps_both(draft):
    del draft.parameters["objections"], draft.parameters["sign_off"]
    assert wanted(draft) == (True, True)


@pytest.mark.parametrize("objections", [True, False])
def test_without_objections_a_result_is_final_once_it_is_told(people, objections):
    about = make_assessment(make_plan(people.town, objections=objections), people.deputy_mandate)
    result = feed_back(result=make_result(about, ("满意", 20), ("不满意", 3)), text="已反馈。", by=people.insider)
    offered = [
        Todo.objects.filter(kind="outcome.acknowledge").exists(),
        bool(feedback_letter(result).right_to_object),
        ResultPage(result, people.deputy, None).may_object,
    ]
    assert offered == [objections] * 3


@pytest.mark.parametrize("sign_off", [True, False])
def test_a_measure_is_followed_with_or_without_sign_off(people, sign_off):
    about, by = make_assessment(make_plan(people.town, sign_off=sign_off), people.deputy_mandate), people.insider
    item = add_item(assessment=about, problem="走访偏少", source="self", by=by)
    today = timezone.localdate()
    plan_item(item=item, measure="每月走访", responsible="本人", due_on=today, lock_version=0, by=by)
    next_year = make_plan(people.town, year=2027)
    followed = [
        Todo.objects.filter(kind__startswith="rectification.").exists(),
        overdue(today + timedelta(days=30)).exists(),
        open_items(about.plan).exists(),
        left_open_before(next_year, [people.deputy_mandate.deputy_id]).exists(),
    ]
    assert followed == [True] * 4
    counts = account_of(about).counts
    assert (counts.raised, counts.still_open, counts.measured) == (1, 1, 0)


@pytest.mark.slow
def test_without_sign_off_the_sheet_takes_a_measure_without_a_deadline(people, signed_in):
    about = make_assessment(make_plan(people.town, sign_off=False), people.deputy_mandate)
    clerk = signed_in(people.insider)
    tab = sheet(clerk, "measures", about.plan).enter("new0-about", "唐小溪").enter("new0-problem", "走访偏少")
    assert tab.enter("new0-measure", "每月走访").press().status == 302
    assert about.items.get().due_on is None
    assert clerk.post(reverse("close_list", args=[about.code])).status_code == 302
    assert about.listclosings.count() == 1
    assert "整改中" in clerk.get(reverse("list_of_items", args=[about.code])).text
    assert clerk.get(reverse("item", args=[about.items.get().code])).status_code == 200
