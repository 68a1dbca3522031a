"""A measure takes the deadlines that offices write, and its person responsible follows a corrected name."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from documents.finals import lines_of_draft
from documents.papers import render
from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.mandates import edit_deputy
from evaluation.cycle.plan.actions.bare_names import rename
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.sheets.cells import DeadlineCell
from evaluation.cycle.rectification.actions.deciding import decide_problem, take_back_decision
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.errors import WordsNeeded
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.papers.items import rectify_notice, rectify_plan, rectify_report
from evaluation.cycle.rectification.queries import overdue
from tests.evaluation.cycle.rectification.deciding import fill, sheet_about
from tests.evaluation.cycle.result.sheets import days_ago
from tests.people import sign_in

FAR_AHEAD = date(2099, 1, 1)


def read(typed):
    cell = DeadlineCell()
    cell.counted_from = date(2027, 1, 9)
    return cell.clean(typed)


@pytest.mark.parametrize(
    ("typed", "deadline"),
    [
        ("2027年3月", date(2027, 3, 31)),
        ("2028.2", date(2028, 2, 29)),
        ("3月月底", date(2027, 3, 31)),
        ("十一月份", date(2027, 11, 30)),
        ("月底前", date(2027, 1, 31)),
        ("年底前", date(2027, 12, 31)),
        ("年内完成", date(2027, 12, 31)),
        ("2028年年底", date(2028, 12, 31)),
        ("明年6月", date(2028, 6, 30)),
        ("6月30日前完成", date(2027, 6, 30)),
        ("2027-03-05", date(2027, 3, 5)),
        ("立行立改", "立行立改"),
        (" 长期坚持。", "长期坚持"),
        ("立行立改，并长期坚持", "立行立改、长期坚持"),
    ],
)
def test_a_period_is_its_last_day_and_the_usual_words_are_kept(typed, deadline):
    assert read(typed) == deadline


@pytest.mark.parametrize("typed", ["一个月内", "10年", "2027年13月", "完成"])
def test_any_other_deadline_is_refused_with_what_to_enter(typed):
    with pytest.raises(ValidationError, match="立行立改"):
        read(typed)


def planned(item, by, **changes):
    item = Item.objects.get(pk=item.pk)
    measure = {"measure": "每月走访", "responsible": "唐小溪", "due_on": None, "lock_version": item.lock_version}
    return plan_item(item=item, by=by, **measure | changes)


@pytest.mark.slow
def test_words_from_the_sheet_are_shown_printed_and_never_late(item, people):
    about = item.assessment
    assert (
        fill(sheet_about(about, people.insider), item.problem, measure="走访", due_on="长期坚持").press().status == 302
    )
    item.refresh_from_db()
    assert (item.state, item.due_on, item.due_words) == ("under_way", None, "长期坚持")
    assert (item.is_late_on(FAR_AHEAD), overdue(FAR_AHEAD).count()) == (False, 0)
    assert Todo.objects.get(kind="rectification.carry_out").due_on is None
    assert rectify_notice(about).items[0].due_on == "长期坚持"
    for paper in (rectify_plan(about), rectify_report(about)):
        assert "长期坚持" in "".join(lines_of_draft(render(paper)))
    assert "长期坚持" in sign_in(people.insider).get(reverse("list_items"), {"show": "all"}).text


@pytest.mark.slow
def test_a_deputy_keeps_the_offices_words_but_cannot_choose_them(item, people):
    with pytest.raises(WordsNeeded):
        planned(item, people.deputy, due_words="长期坚持")
    address, typed = reverse("plan_item", args=[item.code]), {"measure-measure": "进站", "measure-responsible": "本人"}
    office, words = sign_in(people.insider), {"measure-due_words": "立行立改", "measure-lock_version": 0}
    assert office.post(address, typed | words | {"measure-due_on": str(days_ago(-9))}).status_code == 422
    assert office.post(address, typed | words).status_code == 302
    changed = {"measure-measure": "每周进站", "measure-due_words": "长期坚持", "measure-lock_version": 1}
    assert sign_in(people.deputy).post(address, typed | changed).status_code == 302
    assert Item.objects.values_list("measure", "due_words").get() == ("每周进站", "立行立改")


@pytest.mark.slow
def test_words_give_way_to_the_day_of_a_merged_item_and_come_back(item, people):
    by, about = people.insider, item.assessment
    whole = planned(item, by, due_words="长期坚持")
    part = planned(add_item(assessment=about, source="question", problem="进站少", by=by), by, due_on=days_ago(-9))
    merged = decide_problem(assessment=about, raised=part, problem="进站少", part_of=whole, even_if_listed=True, by=by)
    assert [item.due for item in Item.objects.all()] == [days_ago(-9)]
    take_back_decision(decision=merged, by=by)
    assert [item.due for item in Item.objects.all()] == ["长期坚持", days_ago(-9)]


@pytest.mark.slow
@pytest.mark.parametrize("is_on_roster", [True, False])
def test_the_person_responsible_follows_a_corrected_name(item, people, is_on_roster):
    planned(item, people.insider, responsible="唐小溪、唐小溪川", due_on=days_ago(-9))
    if is_on_roster:
        deputy = item.assessment.mandate.deputy
        edit_deputy(deputy=deputy, lock_version=deputy.lock_version, facts={"name": "唐小希"}, by=people.insider)
    else:
        Assessment.objects.update(kind="name", name="唐小溪", mandate=None)
        rename(Assessment.objects.get(), "唐小希")
    assert rectify_plan(Assessment.objects.get()).items[0].responsible == "唐小希、唐小溪川"
