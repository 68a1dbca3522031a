"""The stages on one line of time: days gone by are proposed anew, and nothing is saved before somebody looked."""

from collections.abc import Callable
from datetime import date, timedelta

import pytest
from django.test import Client
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from evaluation.base.core.calendar import is_working_day
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.schemes.rescheduling import around, reschedule
from evaluation.cycle.plan.stages import dated_after
from evaluation.cycle.plan.states import Stage
from tests.evaluation.cycle.plan.test_plan_pages import as_typed
from tests.people import People

SignedIn = Callable[[Membership], Client]
TODAY = date(2026, 12, 17)
spans = st.tuples(st.integers(0, 300), st.integers(0, 60)).map(
    lambda days: (date(2026, 1, 1) + timedelta(days[0]), date(2026, 1, 1) + timedelta(sum(days)))
)


@given(st.dictionaries(st.sampled_from(list(Stage)), spans))
def test_new_days_keep_the_order_of_the_stages(schedule: dict[str, tuple[date, date]]) -> None:
    moved = reschedule(schedule, TODAY, "cycle")
    over = {stage for stage, (_first, last) in schedule.items() if last < TODAY}
    assert moved.keys() >= over
    assert bool(moved) == bool(over)
    assert all(TODAY <= moved[stage][0] <= moved[stage][1] for stage in over)
    proposed = schedule | moved
    for later, earlier in ((a, b) for a in proposed for b in dated_after(a, "cycle") if b in proposed and moved):
        assert proposed[earlier][0] <= proposed[later][0]
        assert proposed[earlier][1] <= proposed[later][1]
    if over == schedule.keys():
        assert all(is_working_day(day) for days in moved.values() for day in days)


def test_days_gone_by_are_proposed_anew_and_marked(people: People, signed_in: SignedIn) -> None:
    last_year = timezone.localdate().year - 1
    draft = create_plan(congress=people.town, scheme="county", year=last_year, by=people.insider)
    client, address, before = signed_in(people.insider), f"/plans/{draft.code}/schedule/", schedule_of(draft)
    page = client.get(address)
    assert "日期已重新安排" in page.content.decode()
    assert page.content.decode().count('<tr class="moved">') == 3
    assert schedule_of(Plan.objects.get()) == before, "only proposed"
    assert as_typed(client, f"{address}?keep")["meeting__first"] == before["meeting"][0]
    client.post(address, as_typed(client, address))
    assert all(first >= timezone.localdate() for first, _last in schedule_of(Plan.objects.get()).values())
    assert "日期已重新安排" not in client.get(address).content.decode()


def test_holidays_and_closed_days_are_shown_beside_the_dates(people: People, signed_in: SignedIn) -> None:
    draft = create_plan(congress=people.town, scheme="county", year=2026, by=people.insider)
    client, address = signed_in(people.insider), f"/plans/{draft.code}/schedule/"
    days = {"drafting__first": "2026-09-28", "drafting__last": "2026-10-11", "try": "dates"}
    live = client.post(address, as_typed(client, address) | days, headers={"HX-Request": "true"}).content.decode()
    assert "含国庆节假期" in live
    assert "最后一天是星期日，不上班。" in live


def test_a_stage_that_ends_before_it_begins_shows_an_error_at_its_dates(
    draft: Plan, people: People, signed_in: SignedIn
) -> None:
    client, address = signed_in(people.insider), f"/plans/{draft.code}/schedule/"
    typed = as_typed(client, address) | {"meeting__first": "2026-11-21", "meeting__last": "2026-11-12"}
    answer = client.post(address, typed)
    assert answer.context["form"].errors == {"meeting__last": ["最后一天早于第一天。"]}
    assert 'value="2026-11-12"' in answer.content.decode(), "what was typed stays"


def test_who_is_proposed_is_ticked_with_the_reason(people: People, signed_in: SignedIn) -> None:
    draft = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    page = signed_in(people.insider).get(f"/plans/{draft.code}/deputies/").content.decode()
    assert "已按方案的覆盖要求勾选今年应当述职的代表" in page
    assert "本届未述职" in page


@pytest.mark.parametrize("left", [-1, 0, 1])
def test_a_stage_is_not_over_on_its_last_day(left):
    assert bool(reschedule({"drafting": (TODAY - timedelta(9), TODAY + timedelta(left))}, TODAY, "cycle")) is (left < 0)


@pytest.mark.parametrize("day", [1, 9, 10, 11])
def test_a_meeting_that_is_moved_leaves_time_before_and_after_it(people: People, day: int) -> None:
    days = schedule_of(create_plan(congress=people.town, scheme="town", year=2026, by=people.insider))
    today = date(2026, 12, day)
    proposed = {**days, **reschedule(days, today, "cycle")}
    assert (proposed[Stage.MEETING][0] - today).days >= 14
    assert (proposed[Stage.RECTIFICATION][1] - proposed[Stage.MEETING][1]).days >= 4


@pytest.mark.parametrize("meeting", [{}, {"meeting": (date(2027, 7, 30), date(2027, 11, 30))}])
def test_no_day_is_proposed_before_the_deployment_that_a_text_states(meeting):
    usual = {"drafting": (date(2027, 4, 12), date(2027, 4, 29)), "meeting": (date(2027, 5, 6), date(2027, 5, 31))}
    stated = {"deployment": (date(2027, 7, 30),) * 2, **meeting}
    assert around(usual, stated, date(2027, 1, 4), "cycle")["drafting"] == (date(2027, 7, 30),) * 2
