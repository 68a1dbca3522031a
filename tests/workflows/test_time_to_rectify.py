"""A limit such as 反馈后60日内完成整改 runs from each deputy's real day, wherever a deadline is shown."""

import pytest
from django.urls import reverse

from documents.papers import render
from documents.statements.count import day_words
from evaluation.base.core.calendar import last_day_as_told
from evaluation.base.core.models import Todo
from evaluation.cycle.plan.forms.rules import RulesForm
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.papers.items import rectify_notice, rectify_plan
from evaluation.cycle.rectification.todos import PLAN
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.telling.actions import hand_over_letter
from tests.evaluation.cycle.result.raised.town import MET, OTHER, TANG, Town
from tests.evaluation.cycle.result.sheets import days_ago
from tests.golden.reading_back import lines_of
from tests.tabs import Tab
from workflows.overview.year import Year

pytestmark = pytest.mark.slow


def _town(people, signed_in, planned=200, **rules):
    town = Town(people, signed_in, **({"rectify_within": "反馈后60日内", "hands_over_letters": True} | rules))
    for stage in ("feedback", "rectification"):
        days = {"starts_on": days_ago(MET), "due_on": days_ago(-planned)}
        town.plan.schedule.update_or_create(stage=stage, defaults=days)
    town.meets().sheet((TANG, "路不平", "履职问题", "会上"), (OTHER, "灯不亮", "履职问题", "会上")).press()
    return town


def _told(town):
    for about, ago in ((town.tang, 18), (town.other, 3)):
        hand_over_letter(result=Result.objects.get(assessment=about), day=days_ago(ago), by=town.by)
    return town


def _end(ago, days=60):
    return last_day_as_told(days_ago(ago - days), days_ago(ago))


def _in_stage_line(town, label):
    return next(stage["when"] for stage in Year(town.plan, town.by).stages if label in str(stage["label"]))


@pytest.mark.parametrize("planned", [5, 200])
@pytest.mark.parametrize(("limit", "starts"), [("反馈后60日内", (18, 3)), ("会后60日内", (MET, MET))])
def test_papers_and_to_dos_name_each_deputys_own_day(people, signed_in, planned, limit, starts):
    town = _told(_town(people, signed_in, planned, rectify_within=limit, measures_days=0, sign_off=False))
    for about, ago in zip((town.tang, town.other), starts, strict=True):
        item = add_item(assessment=about, problem="走访少", by=town.by)
        assert town.facts(about).finish_by == rectify_notice(item.assessment).finish_by == _end(ago)
        assert Todo.objects.get(kind=PLAN.name, subject_id=about.pk).due_on == _end(ago)
        assert f'value="{_end(ago)}"' in signed_in(town.by).get(reverse("item", args=[item.code])).text
    assert _in_stage_line(town, "整改") == _end(starts[1])


def test_the_sheet_gives_each_measure_its_deputys_day(people, signed_in):
    town = _told(_town(people, signed_in))
    address = reverse("measures_sheet", args=[town.plan.code])
    tab = Tab(signed_in(town.by), address, "day")
    for row in signed_in(town.by).get(address).context["form"].rows[:2]:
        tab.enter(row.add_prefix("measure"), "修")
    tab.press()
    assert dict(Item.objects.values_list("problem", "due_on")) == {"路不平": _end(18), "灯不亮": _end(3)}


def test_an_undated_letter_names_the_time_and_no_day(people, signed_in):
    assert "于收到本意见书之日起60日内完成整改" in _town(people, signed_in, measures_days=0).letter()


def test_the_stage_line_has_the_real_day_for_feedback(people, signed_in):
    assert _in_stage_line(_town(people, signed_in, feedback_days=7), "反馈") == _end(MET, 7)


@pytest.mark.parametrize(
    ("typed", "kept"),
    [
        ("反馈后 3 个月", "反馈后3个月内"),
        ("会后半年内完成整改", "会后半年内"),
        ("", ""),
        ("3个月", None),
        ("会后0日内", None),
    ],
)
def test_only_a_limit_that_can_be_counted_is_taken(typed, kept):
    form = RulesForm({"lock_version": "0", "rectify_within": typed}, parameters={}, keys=("rectify_within",))
    assert (form.is_valid(), form.cleaned_data.get("rectify_within")) == (kept is not None, kept)


@pytest.mark.parametrize("sign_off", [True, False])
def test_a_letter_and_a_notice_name_the_days_for_the_plan_and_for_the_work(people, signed_in, sign_off):
    town = _told(_town(people, signed_in, measures_days=15, sign_off=sign_off))
    assert "在收到反馈意见之日起15日内" in "".join(lines_of(render(implementation_plan(town.plan))))
    add_item(assessment=town.other, problem="走访少", by=town.by)
    for paper in (town.letter(town.other), "".join(lines_of(render(rectify_notice(town.other))))):
        assert f"于{day_words(_end(3, 15))}前" in paper
        assert f"于{day_words(_end(3))}前完成整改" in paper


def test_no_days_run_before_the_letter(people, signed_in):
    _town(people, signed_in, measures_days=5)
    assert {todo.due_on for todo in Todo.objects.filter(kind=PLAN.name)} == {days_ago(-200)}


def test_letters_that_are_printed_first_bear_the_days_of_their_rows(people, signed_in):
    town = _town(people, signed_in)
    typed = {"day": days_ago(1), f"row{town.tang.pk}-day": days_ago(18), "letters": "dated"}
    printed = signed_in(town.by).post(reverse("telling_sheet", args=[town.plan.code]), typed, follow=True)
    lines = "".join(lines_of(printed.getvalue()))
    assert lines.index(day_words(days_ago(18))) < lines.index(day_words(days_ago(1)))


def test_feedback_that_is_entered_after_measures_points_to_their_deadlines(people, signed_in):
    town = _town(people, signed_in, sign_off=False)
    item = add_item(assessment=town.tang, problem="走访少", by=town.by)
    Item.objects.update(due_on=days_ago(-99))
    typed = {"day": days_ago(1), f"row{town.tang.pk}-told": "on", f"row{town.other.pk}-told": "on"}
    saved = signed_in(town.by).post(reverse("telling_sheet", args=[town.plan.code]), typed, follow=True)
    assert f"核对：{TANG}。" in saved.text
    assert day_words(_end(1)) in signed_in(town.by).get(reverse("item", args=[item.code])).text


def test_a_measure_from_after_the_limit_is_not_left_without_a_deadline(people, signed_in):
    town = _told(_town(people, signed_in, rectify_within="会后3日内", sign_off=False))
    address, clerk = reverse("measures_sheet", args=[town.plan.code]), signed_in(town.by)
    row = clerk.get(address).context["form"].rows[0].prefix
    typed = {"day": days_ago(0), f"{row}-problem": "路不平", f"{row}-measure": "修", f"{row}-listed": "on"}
    assert "规定的期限已过" in clerk.post(address, typed).text
    assert not Item.objects.exists()


def _measures(town, **for_all):
    address, clerk = reverse("measures_sheet", args=[town.plan.code]), town.signed_in(town.by)
    typed = {"day": days_ago(1), **for_all}
    for row in clerk.get(address).context["form"].rows[:-2]:
        cells = {"problem": row.initial["problem"], "measure": "修", "listed": "on"}
        typed |= {row.add_prefix(name): entry for name, entry in cells.items()}
    return clerk.post(address, typed)


def test_no_forecast_is_saved_as_a_deadline(people, signed_in):
    town = _town(people, signed_in)
    assert "尚未登记" in _measures(town).text
    assert not Item.objects.exists()
    _measures(town, due_on=days_ago(-30))
    assert {item.due_on for item in Item.objects.all()} == {days_ago(-30)}


def test_a_deadline_beyond_the_limit_is_saved_once_it_is_confirmed(people, signed_in):
    town = _told(_town(people, signed_in))
    asked = _measures(town, due_on=_end(3))
    assert not Item.objects.exists()
    ((tick, doubt),) = asked.context["form"].fields["confirmed"].choices
    assert TANG in doubt
    _measures(town, due_on=_end(3), confirmed=tick)
    assert Item.objects.filter(due_on=_end(3)).count() == 2


def test_a_notice_bears_the_day_of_the_letter_unless_a_problem_came_later(people, signed_in):
    town = _told(_town(people, signed_in, measures_days=30))
    town.sheet((OTHER, "渠不通", "履职问题", "会上")).press()
    _measures(town)
    notice = rectify_notice(town.tang)
    assert (notice.made_on, notice.plan_due) == (days_ago(18), _end(18, 30))
    assert rectify_plan(town.tang).made_on == rectify_notice(town.other).made_on == days_ago(1)


def test_a_notice_before_the_letter_counts_from_its_own_day(people, signed_in):
    town = _town(people, signed_in, measures_days=15)
    notice = rectify_notice(add_item(assessment=town.tang, problem="走访少", by=town.by).assessment)
    assert (notice.plan_due, notice.finish_by) == (_end(0, 15), _end(0))


def test_feedback_that_was_given_on_paper_starts_the_time(people, signed_in):
    town = _town(people, signed_in)
    town.plan.on_paper = {"feedback": str(days_ago(2))}
    town.plan.save()
    assert (town.facts().made_on, town.facts().stage_ends) == (days_ago(2), _end(2))


def test_a_delivered_letter_outlasts_a_change_of_the_limit(people, signed_in):
    town = _told(_town(people, signed_in, measures_days=15))
    delivered = town.letter()
    town.plan.parameters["rectify_within"]["value"] = ""
    town.plan.save()
    assert town.letter() == delivered


def test_the_plan_marks_days_that_a_limit_may_move(people, signed_in):
    rows = implementation_plan(_town(people, signed_in).plan).schedule
    assert ["反馈后60日内" in row.work for row in rows if row.period.startswith("预计")] == [True]
