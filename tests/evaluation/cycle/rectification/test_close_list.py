"""A list that is closed shows it, takes nothing more, and can be opened again until the year is sealed."""

from collections.abc import Callable
from datetime import timedelta
from functools import partial

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate, localtime

from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.todos import refresh
from evaluation.base.roster.errors import NotAllowed, NotYourself
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.actions.items import sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, close_list, reopen_list
from evaluation.cycle.rectification.errors import ListClosed, ListOpen
from evaluation.cycle.rectification.models import Item, ListClosing
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.states import ResultState
from tests.evaluation.cycle.rectification.five import handed_in
from tests.factories import make_assessment, make_plan, make_result
from tests.locks import locks_before
from tests.people import People

SignIn = Callable[[Membership], Client]
BALLOTS = (("满意", 4), ("不满意", 1))


@pytest.fixture
def assessment(people: People) -> Assessment:
    """唐小溪, whose empty list the leader of the group has closed."""
    return close_list(assessment=make_assessment(make_plan(people.town), people.deputy_mandate), by=people.colleague)


def test_a_closed_list_takes_no_problem(assessment: Assessment, people: People) -> None:
    for who in (people.deputy, people.colleague, people.insider):
        with pytest.raises(ListClosed) as refused:
            add_item(assessment=assessment, source="question", problem="走访偏少", by=who)
        assert "唐小溪" in str(refused.value)
    assert not Item.objects.exists()


def test_opened_again_with_a_reason_both_are_on_record(assessment: Assessment, people: People) -> None:
    close_list(assessment=assessment, by=people.insider)  # a second press changes nothing
    with pytest.raises(ReasonMissing):
        reopen_list(assessment=assessment, reason=" ", by=people.colleague)
    reopen_list(assessment=assessment, reason="误点", by=people.colleague)
    with pytest.raises(ListOpen):
        reopen_list(assessment=assessment, reason="误点", by=people.colleague)
    add_item(assessment=assessment, source="question", problem="走访偏少", by=people.deputy)
    row = ListClosing.objects.get()
    assert (row.closed_by, row.reopened_by, row.reason) == (people.colleague, people.colleague, "误点")
    actions = AuditEvent.objects.filter(action__contains="_list").values_list("action", flat=True)
    assert list(actions) == ["rectification.close_list", "rectification.reopen_list"]


@pytest.mark.slow
def test_who_may_open_it_again(assessment: Assessment, people: People) -> None:
    for who in (people.deputy, people.other_leader, people.presidium, people.collector, people.stranger):
        with pytest.raises(NotAllowed):
            reopen_list(assessment=assessment, reason="x", by=who)
    own = make_assessment(assessment.plan, people.leader_mandate)
    close_list(assessment=own, by=people.insider)
    with pytest.raises(NotYourself):
        reopen_list(assessment=own, reason="x", by=people.colleague)


def test_a_year_that_is_archived_stays_as_it_is(assessment: Assessment, people: People) -> None:
    plan = assessment.plan
    for state in (PlanState.SEALED, PlanState.FINISHED, PlanState.CANCELLED):
        plan.state = state
        plan.save()
        with pytest.raises(NotUnderWay):
            reopen_list(assessment=assessment, reason="误点", by=people.insider)
    assert ListClosing.objects.get().reopened_at is None


@pytest.mark.slow
def test_the_page_shows_the_closing_and_offers_only_to_open_it(
    assessment: Assessment, people: People, signed_in: SignIn
) -> None:
    leader, address = signed_in(people.colleague), reverse("list_of_items", args=[assessment.code])
    close, reopen, add = (reverse(name, args=[assessment.code]) for name in ("close_list", "reopen_list", "add_item"))
    page = leader.get(address).content.decode()
    assert "苏映荷" in page
    assert reopen in page
    assert close not in page
    assert add not in page
    assert reopen not in signed_in(people.deputy).get(address).content.decode()
    leader.post(reopen, {"reason": ""})
    assert reopen in leader.get(address).content.decode()
    leader.post(reopen, {"reason": "误点"})
    assert close not in leader.get(address).text, "an empty list needs no closing"
    add_item(assessment=assessment, problem="走访偏少", by=people.insider)
    page = leader.get(address).content.decode()
    assert "误点" in page
    assert reopen not in page
    assert close in page
    assert add in page


@pytest.mark.gate
def test_a_problem_waits_for_whoever_is_just_closing_the_list(people: People) -> None:
    """The row that a closing locks is locked before anybody asks whether the list is closed, or what is open on it."""
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    added = partial(add_item, assessment=assessment, source="question", problem="走访偏少", by=people.insider)
    assert locks_before(added, Assessment, ListClosing)
    assert locks_before(
        partial(close_list, assessment=assessment, leave_open=True, by=people.insider), Assessment, Item
    )


@pytest.mark.slow
def test_an_empty_list_shows_the_problems_that_await_a_decision(people: People, signed_in: SignIn) -> None:
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    address, leader = reverse("list_of_items", args=[assessment.code]), signed_in(people.colleague)
    assert "无需办理" in leader.get(address).content.decode()
    Opinion.objects.create(
        assessment=assessment, channel="visit", heard_on=localdate(), text="电话打不通", is_problem=True, state="kept"
    )
    page = leader.get(address).content.decode()
    assert "电话打不通" in page
    assert "无需办理" not in page


@pytest.mark.slow
def test_whoever_only_reads_is_shown_no_form(people: People, signed_in: SignIn) -> None:
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    address, add = (reverse(name, args=[assessment.code]) for name in ("list_of_items", "add_item"))
    shown = {
        name
        for name in ("insider", "colleague", "deputy", "presidium")
        if add in signed_in(getattr(people, name)).get(address).content.decode()
    }
    assert shown == {"insider", "colleague", "deputy"}
    assert signed_in(people.presidium).post(add, {"problem": "走访偏少"}).status_code == 403


@pytest.mark.slow
def test_lists_without_work_are_closed_in_one_step(people: People, signed_in: SignIn) -> None:
    plan = make_plan(people.town)
    done, waiting = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate))
    for one in (done, waiting):
        told = make_result(one, *BALLOTS, due=5, grade="满意")
        Result.objects.filter(pk=told.pk).update(state=ResultState.ACKNOWLEDGED, notified_at=localtime())
    add_item(assessment=waiting, source="question", problem="走访偏少", by=people.insider)
    item = add_item(assessment=done, problem="走访偏少", by=people.insider)
    sign_off_item(item=handed_in(item, people.insider), by=people.insider)
    refresh(Assessment, [done.pk, waiting.pk])
    day = localtime().date()
    with time_machine.travel(localtime() + timedelta(days=3)):
        signed_in(people.insider).post(reverse("close_lists"), {"closed_on": day})
    assert [(row.assessment, localtime(row.closed_at).date()) for row in ListClosing.objects.all()] == [(done, day)]


def test_a_problem_that_comes_too_late_stays_in_its_form(
    assessment: Assessment, people: People, signed_in: SignIn
) -> None:
    refused = signed_in(people.deputy).post(reverse("add_item", args=[assessment.code]), {"problem": "走访偏少"})
    assert refused.status_code == 409
    assert "走访偏少" in refused.text
