"""Who is asked about a rectification list: nobody raised anything, somebody did, it was closed too early."""

from datetime import date

import pytest
from django.urls import reverse
from lxml import html

from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import AgendaItem, Remark
from evaluation.cycle.opinion.actions.collecting import add_opinion, close_collection
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.actions.items import (
    hand_in_item,
    plan_item,
    reopen_item,
    return_item,
    sign_off_item,
)
from evaluation.cycle.rectification.actions.lists import add_item, close_list, reopen_list
from evaluation.cycle.rectification.models import Item
from tests.factories import released
from tests.people import People, sign_in
from tests.tabs import Tab
from tests.workflows import play
from tests.workflows.conftest import Committed
from workflows.overview.inbox import lines, todos_of

pytestmark = pytest.mark.slow


def to_rectification(plan: Plan, ours: Assessment, people: People, committed: Committed) -> None:
    """Everything before it, for the deputy of the first group."""
    with committed():
        play.hand_in(ours)
        play.accept(ours)
    if not ours.collectionclosings.exists():
        close_collection(assessment=ours, by=people.colleague)
    play.meeting_held(plan, people.first_group)


def settled(ours: Assessment, committed: Committed) -> None:
    with committed():
        play.notified(ours)
        play.acknowledged(ours)


def steps(who: Membership) -> list[str]:
    return [todo.kind for todo in todos_of(who)]


def signed_off(item: Item, people: People) -> Item:
    due_on = date(2026, 12, 10)
    item = plan_item(
        item=item, measure="每月走访", responsible="唐小溪", due_on=due_on, lock_version=0, by=people.deputy
    )
    item = hand_in_item(item=item, text="已走访", by=people.deputy)
    return sign_off_item(item=item, by=people.colleague)


def test_where_nobody_raised_a_problem_nothing_waits(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed
) -> None:
    to_rectification(town_plan, ours, people, committed)
    settled(ours, committed)
    assert steps(people.deputy) == steps(people.colleague) == []
    assert play.waiting(town_plan) == ["cycle.opinions", "report.draft"], "the other group's alone"


@pytest.mark.parametrize("by_opinion", [True, False])
def test_a_problem_that_was_raised_waits_for_the_deputy(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed, *, by_opinion: bool
) -> None:
    if by_opinion:
        released(
            add_opinion(
                assessment=ours,
                channel="visit",
                heard_on=date(2026, 11, 8),
                text="路灯坏了",
                is_problem=True,
                by=people.collector,
            )
        )
    to_rectification(town_plan, ours, people, committed)
    if not by_opinion:
        place = AgendaItem.objects.get(assessment=ours)
        Remark.objects.create(
            agenda_item=place, kind="question", text="路灯何时修？", is_problem=True, by=people.insider
        )
    settled(ours, committed)
    assert steps(people.deputy) == ["rectification.plan_items"]


def test_a_question_that_names_no_problem_waits_for_nobody(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed
) -> None:
    to_rectification(town_plan, ours, people, committed)
    place = AgendaItem.objects.get(assessment=ours)
    Remark.objects.create(agenda_item=place, kind="question", text="今年走访了几户？", by=people.insider)
    settled(ours, committed)
    assert steps(people.deputy) == []


def test_a_problem_that_comes_when_the_list_is_only_to_be_closed_is_asked_of_the_deputy(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed
) -> None:
    to_rectification(town_plan, ours, people, committed)
    settled(ours, committed)
    with committed():
        item = add_item(assessment=ours, source="question", problem="走访偏少", by=people.colleague)
    assert steps(people.deputy) == ["rectification.plan_items"]
    assert steps(people.colleague) == []
    with committed():
        signed_off(item, people)
    assert steps(people.colleague) == ["rectification.close"]
    with committed():
        reopen_item(item=item, reason="情况不实", by=people.colleague)
    assert steps(people.deputy) == ["rectification.carry_out"]
    assert Todo.objects.filter(kind="outcome.acknowledge").count() == 0


def test_a_list_opened_again_is_asked_for_again_and_the_year_waits(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed
) -> None:
    to_rectification(town_plan, ours, people, committed)
    settled(ours, committed)
    with committed():
        signed_off(add_item(assessment=ours, problem="走访偏少", by=people.insider), people)
        close_list(assessment=ours, by=people.colleague)
    assert steps(people.colleague) == []
    with committed():
        reopen_list(assessment=ours, reason="误点", by=people.colleague)
    assert steps(people.colleague) == ["rectification.close"]
    with committed():
        close_list(assessment=ours, by=people.colleague)
    assert steps(people.colleague) == []


def test_a_list_closed_and_opened_before_its_time_begins_in_its_turn(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed
) -> None:
    signed_off(add_item(assessment=ours, problem="走访偏少", by=people.insider), people)
    close_list(assessment=ours, by=people.colleague)
    reopen_list(assessment=ours, reason="误点", by=people.colleague)
    assert "rectification.close" not in play.waiting(town_plan)
    to_rectification(town_plan, ours, people, committed)
    settled(ours, committed)
    assert play.waiting(town_plan).count("rectification.close") == 1


def test_what_is_returned_while_the_rest_is_looked_at_is_asked_of_the_deputy_at_once(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed
) -> None:
    """And what is handed in while the rest is worked on, of whoever signs off."""
    to_rectification(town_plan, ours, people, committed)
    settled(ours, committed)
    with committed():
        items = [
            add_item(assessment=ours, source="question", problem=problem, by=people.colleague)
            for problem in ("走访偏少", "调研不深")
        ]
        items = [
            plan_item(
                item=item,
                measure="每月一次",
                responsible="唐小溪",
                due_on=date(2026, 12, 10 + n),
                lock_version=item.lock_version,
                by=people.deputy,
            )
            for n, item in enumerate(items)
        ]

    def asked() -> tuple[list[str], list[str]]:
        day = date(2026, 12, 1)
        deputy, leader = (
            [line.todo.kind for line in lines(todos_of(who), day)] for who in (people.deputy, people.colleague)
        )
        return deputy, leader

    with committed():
        first = hand_in_item(item=items[0], text="已走访", by=people.deputy)
    assert asked() == (["rectification.carry_out"], ["rectification.sign_off"])
    with committed():
        hand_in_item(item=items[1], text="已调研", by=people.deputy)
    assert asked() == ([], ["rectification.sign_off"])
    with committed():
        return_item(item=first, remarks="请附记录", by=people.colleague)
    assert asked() == (["rectification.carry_out"], ["rectification.sign_off"])


def test_the_list_leads_each_person_to_their_next_deed(town_plan, ours, people, committed):
    def main(who):
        page = html.fromstring(sign_in(who).get(reverse("list_of_items", args=[ours.code])).text)
        return [button.get("href") or button.get("formaction") for button in page.find_class("primary")]

    to_rectification(town_plan, ours, people, committed)
    settled(ours, committed)
    item = add_item(assessment=ours, source="question", problem="走访偏少", by=people.colleague)
    assert (main(people.deputy), main(people.colleague)) == ([reverse("item", args=[item.code])], [])
    signed_off(item, people)
    assert (main(people.deputy), main(people.colleague)) == ([], [reverse("close_list", args=[ours.code])])


def test_a_problem_that_comes_after_the_list_was_closed_has_a_row_on_the_sheet(town_plan, ours, people, committed):
    to_rectification(town_plan, ours, people, committed)
    settled(ours, committed)
    close_list(assessment=ours, by=people.colleague)
    place = AgendaItem.objects.get(assessment=ours)
    Remark.objects.create(agenda_item=place, kind="comment", text="路灯坏了", is_problem=True, by=people.insider)
    tab = Tab(sign_in(people.insider), reverse("measures_sheet", args=[town_plan.code]))
    (tick,) = tab.root.xpath("//input[@type='checkbox'][contains(@name, '-listed')][starts-with(@name, 'row')]/@name")
    tab.enter(tick, "on").enter("due_on", "").press("保存")
    assert [item.problem for item in ours.items.all()] == ["路灯坏了"]
    assert steps(people.deputy) == ["rectification.plan_items"]
