"""Reception days: planned in turn, public when announced, on the deputies' record by themselves."""

from collections.abc import Callable
from datetime import date, time
from typing import Any

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.actions.attendance import sign_in
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.queries import verified
from evaluation.work.station.actions.rota import announce_rota, days_of, plan_rota
from evaluation.work.station.errors import NobodyAssigned, NothingToAnnounce
from evaluation.work.station.models import Station
from tests.factories import make_station
from tests.people import People, join, make_user

SignedIn = Callable[[Membership], Client]


@pytest.fixture
def station(people: People) -> Station:
    return make_station(people.insider, people.deputy_mandate, people.other_mandate, people.leader_mandate)


def plan(station: Station, by: Membership, **facts: Any) -> None:
    usual: dict[str, Any] = {"first": timezone.localdate(), "every": "month", "times": 3, "people": 2}
    # at seven in the morning it is still yesterday in Greenwich
    plan_rota(station=station, by=by, begins=time(7), ends=time(11), **(usual | facts))


def names(station: Station) -> list[set[str]]:
    days = station.receptions.all()
    return [{one.mandate.deputy.name for one in day.activity.attendances.all()} for day in days]


def test_days_keep_their_date_and_avoid_holidays() -> None:
    days = list(days_of(date(2026, 1, 15), "month", 3))
    assert days == [date(2026, 1, 15), date(2026, 2, 24), date(2026, 3, 16)]  # Spring Festival, a Sunday
    assert list(days_of(date(2026, 1, 17), "week", 2)) == [date(2026, 1, 17), date(2026, 1, 24)]  # Saturdays stay


def test_deputies_take_turns(people: People, station: Station) -> None:
    plan(station, people.insider)
    first, second, third = "唐小溪", "阿依古丽·买买提", "苏映荷"
    assert names(station) == [{third, first}, {second, third}, {first, second}]


def test_a_station_without_deputies_plans_nothing(people: People) -> None:
    with pytest.raises(NobodyAssigned):
        plan(make_station(people.insider), people.insider)


@pytest.mark.slow
def test_a_day_is_public_only_when_it_is_announced(people: People, station: Station) -> None:
    plan(station, people.insider)
    page, calendar = reverse("meet", args=[station.code]), reverse("rota_file", args=[station.code])
    assert Client().get(page).context["rota"].rows == []
    assert b"VEVENT" not in Client().get(calendar).content
    announce_rota(station=station, by=people.insider)
    _reception, day, names_there = Client().get(page).context["rota"].rows[0]
    assert (day, "唐小溪" in names_there) == (timezone.localdate(), True)
    assert Client().get(calendar).content.count(b"BEGIN:VEVENT") == 3
    with pytest.raises(NothingToAnnounce):
        announce_rota(station=station, by=people.insider)


@pytest.mark.slow
def test_signing_in_is_a_duty_record_by_itself(people: People, station: Station, signed_in: SignedIn) -> None:
    with time_machine.travel("2026-03-16 09:05+08:00"):
        plan(station, people.insider, times=1)
        for who in (people.colleague_as_deputy, people.deputy):
            here = signed_in(who).get(reverse("station_here", args=[station.code])).headers["Location"]
            assert here in signed_in(who).get("/").content.decode()
            signed_in(who).post(here)
        today = timezone.localdate()
        facts = [(fact.mandate_id, fact.kind) for fact in verified(people.town, today, today)]
    expected = [(people.deputy_mandate.pk, DutyKind.STATION_DUTY), (people.leader_mandate.pk, DutyKind.STATION_DUTY)]
    assert sorted(facts) == sorted(expected)


def test_the_keeper_closes_a_day_on_which_somebody_was_missing(
    people: People, station: Station, signed_in: SignedIn
) -> None:
    keeper = join(make_user("zhanzhang", "章守站"), people.town, Role.KEEPER)
    Station.objects.update(keeper=keeper)
    with time_machine.travel("2026-03-16 09:05+08:00"):
        plan(station, keeper, times=1)
        sign_in(activity=station.receptions.get().activity, by=people.deputy)
    with time_machine.travel("2026-03-16 12:00+08:00"):
        client, page = signed_in(keeper), reverse("station", args=[station.code])
        assert page in client.get("/").content.decode()
        client.post(reverse("close_day", args=[station.code]))
        assert page not in client.get("/").content.decode().partition("<main")[2]
        today = timezone.localdate()
        kinds = {fact.mandate_id: fact.kind for fact in verified(people.town, today, today)}
    assert kinds == {people.deputy_mandate.pk: DutyKind.STATION_DUTY, people.leader_mandate.pk: DutyKind.ABSENT}


def test_others_see_only_their_own_stations(people: People, station: Station, signed_in: SignedIn) -> None:
    page = reverse("station", args=[station.code])
    stranger = join(make_user("bieren", "别人"), people.town, Role.KEEPER)
    answers = {who: signed_in(who).get(page).status_code for who in (people.deputy, stranger, people.stranger)}
    assert list(answers.values()) == [200, 404, 404]
