"""The one press that reminds everybody: who may, and what it says."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Notice, Todo
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Plan
from tests.people import People


@pytest.mark.parametrize(
    ("role", "offered"), [("insider", True), ("colleague", True), ("presidium", False), ("superior", False)]
)
def test_who_is_offered_to_remind(
    town_plan: Plan,
    people: People,
    signed_in: Callable[[Membership], Client],
    role: str,
    offered: bool,  # noqa: FBT001 - a parameter of the test
) -> None:
    plan = town_plan
    page = signed_in(getattr(people, role)).get(reverse("year_of", args=[plan.code]))
    assert page.status_code == 200
    assert (reverse("remind_people", args=[plan.code]) in page.content.decode()) is offered


@pytest.mark.slow
def test_the_answer_counts_the_reminders_that_were_sent(
    town_plan: Plan, people: People, signed_in: Callable[[Membership], Client]
) -> None:
    Membership.objects.filter(pk=people.other_deputy.pk).update(ended_at=timezone.now())  # nobody can be told
    browser, address = signed_in(people.insider), reverse("remind_people", args=[town_plan.code])
    todos = {"todo": [one.line.todo.pk for one in browser.get(address).context["awaited"]]}
    first = browser.post(address, todos, follow=True).content.decode()
    sent = Notice.objects.filter(about__startswith="please:")
    assert f"已发出{sent.count()}条催办提醒" in first
    assert "尚未发出" not in browser.get(address).text
    assert people.other_deputy.user not in {notice.user for notice in sent}
    assert "未发出催办" in browser.post(address, todos, follow=True).content.decode()


@pytest.mark.slow
def test_both_sides_see_who_was_reminded_until_it_is_done(town_plan, people, signed_in):
    office, deputy = signed_in(people.insider), signed_in(people.deputy)
    address, todo = reverse("remind_people", args=[town_plan.code]), Todo.objects.get(deputy=people.deputy.deputy)
    assert "已催办" not in office.get(address).text + deputy.get("/").text
    office.post(address, {"todo": [todo.pk]}, follow=True)
    assert (office.get(address).text.count("已催办"), deputy.get("/").text.count("已催办")) == (1, 1)
    assert "已催办" not in signed_in(people.other_deputy).get("/").text
    assert "（唐小溪）：" in deputy.get(reverse("list_notices")).text, "at the end, her name would read as a signature"
    todo.delete()
    assert "已催办" not in deputy.get("/").text


@pytest.mark.slow
def test_the_number_on_the_button_is_the_length_of_the_list_behind_it(
    town_plan: Plan, people: People, signed_in: Callable[[Membership], Client]
) -> None:
    browser, year = signed_in(people.insider), reverse("year_of", args=[town_plan.code])
    address = reverse("remind_people", args=[town_plan.code])
    Todo.objects.update(due_on=timezone.localdate() - timedelta(days=1))
    own = Todo.objects.filter(pk=Todo.objects.earliest("pk").pk)
    own.update(role="organiser", member=None, deputy=None)
    Todo.objects.filter(pk=Todo.objects.latest("pk").pk).update(due_on=timezone.localdate() + timedelta(days=1))
    Todo.objects.filter(pk=Todo.objects.order_by("pk")[1].pk).update(due_on=timezone.localdate() + timedelta(days=30))
    listed = len(browser.get(address).context["awaited"])
    assert listed == Todo.objects.count() - 1 > 1
    assert f"催办（{listed}项）" in browser.get(year).text
    Todo.objects.update(role="organiser", member=None, deputy=None)
    assert address not in browser.get(year).text, "nobody reminds themselves"
