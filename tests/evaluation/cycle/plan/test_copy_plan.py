from datetime import date

from django.utils import timezone

from evaluation.cycle.plan.actions.creating import copy_plan, create_plan
from evaluation.cycle.plan.actions.editing import amend_plan, edit_plan
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.states import PlanState
from tests.factories import make_assessment
from tests.people import People


def test_next_year_starts_from_this_years_rules_as_amended(plan: Plan, people: People) -> None:
    amend_plan(
        plan=plan,
        lock_version=plan.lock_version,
        reason="统一要求",
        parameters={"word_limit": {"value": 3000}},
        by=people.insider,
    )
    plan.refresh_from_db()
    copy = copy_plan(plan=plan, year=2027, by=people.insider)
    assert (copy.state, copy.copied_from, copy.year) == (PlanState.DRAFT, plan, 2027)
    assert "2027" in copy.title
    assert copy.parameters["word_limit"]["value"] == 3000
    assert schedule_of(copy)["drafting"] == (date(2027, 11, 1), date(2027, 11, 22)), "the 20th is a Saturday"
    assert copy.content_items.count() == 8
    assert not copy.assessments.exists()


def test_a_parameter_that_last_years_plan_did_not_know_starts_as_in_its_scheme(plan: Plan, people: People) -> None:
    del plan.parameters["objection_days"]
    plan.save()
    assert copy_plan(plan=plan, year=2027, by=people.insider).parameters["objection_days"]["value"] == 5


def test_the_leap_day_moves_to_the_28th(people: People) -> None:
    plan = create_plan(congress=people.town, scheme="town", year=2028, by=people.insider)
    days = {**schedule_of(plan), "deployment": (date(2028, 2, 29), date(2028, 2, 29))}
    edit_plan(plan=plan, lock_version=0, schedule=days, by=people.insider)
    Plan.objects.update(state=PlanState.RUNNING)
    assert schedule_of(copy_plan(plan=plan, year=2029, by=people.insider))["deployment"][0] == date(2029, 2, 28)


def test_the_line_of_a_copied_plan_goes_on_to_what_comes_next(plan: Plan, people: People) -> None:
    """Its rules came along: once the deputies are chosen nobody is sent back to them."""
    copy = copy_plan(plan=plan, year=timezone.localdate().year + 1, by=people.insider)
    make_assessment(copy, people.deputy_mandate)
    states = [str(step["state"]) for step in PlanPage(copy, people.insider).steps]
    assert states == ["done", "done", "done", "done", "now"]


def test_copies_quote_the_schemes_time_for_rectifying_until_the_rule_is_emptied(people: People) -> None:
    text = (
        "代表述职评议方案\n一、时间安排\n9月10日至20日召开述职评议会。测评结果当场宣布。每位代表届内述职一次。\n"
        "二、整改\n代表应当在会后15日内提出整改措施，两个月内完成整改。"
    )
    plan = read_plan(congress=people.town, text=text, year=2026, by=people.insider)
    for year in (2027, 2028):
        Plan.objects.filter(pk=plan.pk).update(state=PlanState.RUNNING)
        plan = copy_plan(plan=plan, year=year, by=people.insider)
        assert implementation_plan(plan).schedule[-1].work.endswith("，会后两个月内完成整改。")
    plan.parameters = plan.parameters | {"rectify_within": {"value": "", "source": "local", "basis": ""}}
    assert "两个月" not in implementation_plan(plan).schedule[-1].work
