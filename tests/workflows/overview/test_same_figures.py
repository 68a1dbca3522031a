"""The home page gives the same deadlines and counts as the pages that it leads to."""

from datetime import date, timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.base.core.todos import refresh
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification import overview
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.factories import make_assessment, make_plan, make_result
from tests.people import sign_in
from tests.workflows import play
from workflows.overview.home import HomePage
from workflows.overview.onboarding import onboarding_steps
from workflows.overview.stage_progress import progress_of
from workflows.overview.timeline import Timeline

pytestmark = pytest.mark.slow


def home_of(who):
    return HomePage(who, (), timezone.localdate())


def test_a_report_that_a_tally_ended_does_not_count_as_handed_in(town_plan, ours, people):
    record_held_meeting(plan=town_plan, sheet=signed_sheet([ours]), by=people.insider)
    assert "已交0份，未交1份" in sign_in(people.insider).get("/").text
    play.hand_in(ours)
    assert "已交1份，未交1份" in sign_in(people.insider).get("/").text


def test_who_must_report_again_is_still_due_next_year(people):
    plan = make_plan(people.town, after_poor=["report_again"])
    for mandate, grade in ((people.deputy_mandate, "不称职"), (people.other_mandate, "称职")):
        make_result(make_assessment(plan, mandate), grade=grade)
    Plan.objects.update(state="finished")

    def are_named():
        (next_year,) = onboarding_steps(people.insider, None)
        return [mandate.deputy.name in next_year.notes[0] for mandate in (people.deputy_mandate, people.other_mandate)]

    assert are_named() == [False, False], "nobody was told yet"
    Result.objects.update(notified_at=timezone.now())
    assert are_named() == [True, False]


def test_the_home_page_counts_the_overdue_items_as_the_overview_does(town_plan, ours, people):
    record_held_meeting(plan=town_plan, sheet=signed_sheet([ours], notified_on=days_ago(0)), by=people.insider)
    problems = ("答复偏慢", "走访偏少", "学习不够")
    escalated, late, _unplanned = (add_item(assessment=ours, problem=text, by=people.insider) for text in problems)
    for item in (escalated, late):
        measure = {"measure": "每月走访", "responsible": "唐小溪", "due_on": days_ago(-1)}
        plan_item(item=item, lock_version=0, by=people.deputy, **measure)
    Item.objects.filter(pk=escalated.pk).update(escalated_at=timezone.now())
    with time_machine.travel(timezone.now() + timedelta(days=200)):
        address = reverse("list_items", query={"show": "overdue"})
        (line,) = (line for line in home_of(people.insider).todos if line.url == address)
        assert [row.overdue for row in overview.by_year(people.insider)] == [3]
        assert line.about == "整改事项3项"


def test_the_feedback_has_one_deadline_also_where_only_comments_are_left(town_plan, ours, other, people):
    town_plan.parameters["feedback_days"] = {"value": 7, "source": "local", "basis": ""}
    town_plan.save()
    saturday = date(2026, 11, 28)
    for about in (ours, other):
        sheet = signed_sheet([about], held_on=saturday, notified_on=saturday)
        record_held_meeting(plan=town_plan, sheet=sheet, by=people.insider)
    ours.voter_remarks.create(text="多到村里走走", state="unread")
    refresh(Assessment, [ours.pk])
    Todo.objects.filter(kind="outcome.hand_over").delete()
    (year,) = home_of(people.insider).years
    at_home = next(stage["when"] for stage in year.stages if stage["label"] == "结果反馈")
    in_menu = progress_of(Plan.objects.get(), people.insider)["feedback"].day
    assert at_home == in_menu == Todo.objects.get(kind="outcome.read_remarks").due_on == date(2026, 12, 7)


def test_the_plan_gives_a_counted_deadline_in_words_and_not_as_its_planned_days(town_plan, people):
    for rule, value in {"feedback_days": 7, "rectify_within": "会后3个月内"}.items():
        town_plan.parameters[rule] = {"value": value, "source": "local", "basis": ""}
    town_plan.save()
    when = {row.stage.key: row.when for row in Timeline(Plan.objects.get(), people.insider).rows}
    assert ("月" in when["feedback"], when["rectification"]) == (False, "会后3个月内")
