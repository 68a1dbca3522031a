"""A case past its deadline is late in its list and on the home page, whatever step it waits for."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.base.roster.models import User
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.work_deadline import rectification_ends
from evaluation.work.station.actions.concerns import hear, pass_on
from evaluation.work.station.queries import due_on
from evaluation.work.station.rules import Rules
from evaluation.work.suggestion.actions.office import accept, hand_over
from evaluation.work.suggestion.models import Suggestion
from tests.evaluation.work.suggestion.test_promises import DAY, DUE, deadline, handled, on, reply, spring, submitted  # noqa: F401
from tests.factories import make_assessment, make_department, make_plan, make_station
from tests.people import join, make_user, sign_in
from workflows.management.upgrading import refresh_todos
from workflows.overview.home import HomePage

AROUND = pytest.mark.parametrize("days", [-1, 0, 1])


def late_at_home(member):
    today = timezone.localdate()
    return [line.title for line in HomePage(member, [member], today).todos if line.due_on and line.due_on < today]


def unacknowledged(people):
    suggestion = submitted(people.deputy)
    accept(suggestion=suggestion, series="一次会议", number=1, by=people.insider)
    hand_over(suggestion=suggestion, lead=make_department(people.insider).department, by=people.insider)
    return suggestion


@pytest.mark.slow
@AROUND
def test_a_suggestion_that_nobody_acknowledged(people, days):
    suggestion = unacknowledged(people)
    with on(deadline(suggestion) + days * DAY):
        assert late_at_home(people.insider) == ["催办逾期未签收的建议"] * (days > 0)
        User.objects.update(password_changed_at=timezone.now())
        page = sign_in(people.insider).get(reverse("suggestions"), {"show": "late"}).text
        assert (suggestion.code in page) == (days > 0)


def test_an_upgrade_dates_the_acknowledgements_that_had_no_day(people):
    suggestion = unacknowledged(people)
    Todo.objects.update(due_on=None)
    refresh_todos(using="default", plan=[object()])
    assert Todo.objects.get(kind="suggestion.receive").due_on == deadline(suggestion)


@AROUND
def test_a_promise_whose_reply_is_not_rated_yet(people, days):
    unit = make_department(people.insider)
    reply(handled(people, unit), unit, "planned", DUE)
    assert Suggestion.objects.get().state == "answered"
    with on(DUE + days * DAY):
        assert ('class="state late"' in sign_in(people.insider).get(reverse("suggestions")).text) == (days > 0)


@AROUND
@pytest.mark.parametrize("is_passed_on", [False, True])
def test_a_concern_at_a_station_with_a_liaison_officer(people, is_passed_on, days):
    station = make_station(people.insider, people.deputy_mandate)
    station.keeper = keeper = join(make_user("lianluo", "连络"), people.town, "keeper")
    station.save()
    concern = hear(station=station, by=keeper, text="路灯坏了").concern
    if is_passed_on:
        pass_on(concern=concern, by=keeper, passed_to="石桥村委会")
    concern.refresh_from_db()
    with on(due_on(concern, Rules()) + days * DAY):
        assert [len(late_at_home(member)) for member in (people.insider, keeper)] == [days > 0] * 2


@pytest.mark.slow
@AROUND
@pytest.mark.parametrize("is_handed_in", [False, True])
def test_a_rectification_item_that_is_not_escalated(people, is_handed_in, days):
    about, last = make_assessment(make_plan(people.town), people.deputy_mandate), date(2026, 6, 10)
    item = add_item(assessment=about, source="question", problem="走访选民偏少", by=people.colleague)
    type(item).objects.update(state="handed_in" if is_handed_in else "under_way", due_on=last)
    refresh_todos(using="default", plan=[object()])
    with on(last + days * DAY):
        assert ("督办逾期整改事项" in late_at_home(people.insider)) == (days > 0 and not is_handed_in)
    due = rectification_ends(about) if is_handed_in else last  # the measure's own day is the deputy's alone
    assert Todo.objects.get(kind__in=("rectification.sign_off", "rectification.carry_out")).due_on == due
