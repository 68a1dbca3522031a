"""Stars come from facts: nobody fills in a folder."""

from collections.abc import Callable
from datetime import date, time
from typing import Any

import pytest
import time_machine
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.work.duty.actions.attendance import sign_in
from evaluation.work.station.actions.concerns import answer, confirm_solved, hear, reopen, set_aside, take_up
from evaluation.work.station.actions.rota import announce_rota, plan_rota
from evaluation.work.station.concerns.sums import SUMS, sum_up
from evaluation.work.station.models import Concern, Station
from evaluation.work.station.ratings.figures import rated, shares_of
from evaluation.work.station.ratings.stars import Share, scheme, stars_of, total_of
from tests.factories import make_station
from tests.locks import locks_before
from tests.people import People


def test_the_scheme_has_a_hundred_points() -> None:
    lines = scheme().lines
    assert sum(line.points for line in lines) == 100
    everything = {line.code: Share(2, 1) for line in lines}
    assert total_of(everything, [line.code for line in lines]) == 100
    assert total_of({}, []) == 0
    assert [stars_of(total) for total in (69.9, 70, 70.1, 79.9, 80, 80.1)] == [0, 3, 3, 3, 4, 4]
    assert [stars_of(total) for total in (89.9, 90, 90.1)] == [4, 5, 5]


@pytest.fixture
def station(people: People) -> Station:
    """One reception held in March and announced in time, one missed in April; of two concerns one was late."""
    by, station = people.insider, make_station(people.insider, people.deputy_mandate, people.other_mandate)
    with time_machine.travel("2026-03-02 09:00+08:00"):
        facts: Any = {"every": "month", "times": 2, "begins": time(9), "ends": time(11), "people": 1}
        plan_rota(station=station, by=by, first=date(2026, 3, 16), **facts)
        announce_rota(station=station, by=by)
    with time_machine.travel("2026-03-16 09:00+08:00"):
        sign_in(activity=station.receptions.all()[0].activity, by=people.deputy)
        quick, slow = (hear(station=station, by=by, text=text).concern for text in ("路灯", "水管"))
        answer(concern=quick, by=by, words="已更换。")
    with time_machine.travel("2026-04-20 09:00+08:00"):
        answer(concern=slow, by=by, words="已修好。")
    return station


@pytest.mark.slow
def test_what_was_done_is_counted(station: Station) -> None:
    with time_machine.travel("2026-05-01 09:00+08:00"):
        shares = shares_of([station], 2026)[station.pk]
    assert {name: (share.done, share.of) for name, share in shares.items()} == {
        "keeper": (0, 1),
        "assigned": (2, 2),
        "training": (0, 2),
        "visit_voters": (0, 2),
        "inspection": (0, 2),
        "report_to_voters": (0, 2),
        "receptions": (1, 2),
        "recorded": (1, 2),
        "announced": (2, 2),
        "heard": (2, 1),
        "in_time": (1, 2),
        "solved": (0, 2),
        "suggestions": (0, 1),
    }


@pytest.mark.slow
def test_the_sums_of_a_year_follow_what_happens_later(people: People, station: Station) -> None:
    by, voter = people.insider, system_membership(people.town)
    slow, quick = station.concerns.all()
    with time_machine.travel("2026-12-01 09:00+08:00"):
        spam, taken, _waits = (hear(station=station, by=by, text=text).concern for text in "甲乙丙")
        take_up(concern=taken, by=people.deputy, title="关于路灯的建议", proposal="请更换。")
    with time_machine.travel("2027-01-05 09:00+08:00"):
        set_aside(concern=spam, by=by, words="广告")
        confirm_solved(concern=quick, by=voter)
        reopen(concern=slow, by=voter)
    with time_machine.travel("2027-03-01 09:00+08:00"):  # one is overdue for the first time, one for the second
        shares = shares_of([station], 2026)[station.pk]
    lines = "heard", "in_time", "solved", "suggestions"
    assert [shares[line] for line in lines] == [Share(4, 1), Share(2, 4), Share(1, 2), Share(1, 1)]
    stored = list(station.years.values("year", *SUMS))
    station.years.all().delete()
    sum_up(station.pk, 2026)
    assert list(station.years.values("year", *SUMS)) == stored


@pytest.mark.gate
def test_a_station_is_locked_before_its_concerns_are_counted(station: Station) -> None:
    assert locks_before(lambda: sum_up(station.pk, 2026), Station, Concern)


@pytest.mark.slow
def test_many_stations_cost_no_more_questions(people: People, station: Station) -> None:
    others = [make_station(people.insider, people.deputy_mandate, name=f"第{number}站") for number in range(5)]
    with CaptureQueriesContext(connection) as one:
        rated([station], 2026)
    with CaptureQueriesContext(connection) as all_of_them:
        rated([station, *others], 2026)
    assert len(one) == len(all_of_them) <= 8


@pytest.mark.slow
def test_the_station_says_what_nobody_can_count(
    people: People, station: Station, signed_in: Callable[[Membership], Client]
) -> None:
    client, page = signed_in(people.insider), reverse("station_stars", args=[station.code])
    before = client.get(page).context["rating"].total
    client.post(page, {"lines": ["place", "sign"]})
    assert client.get(page).context["rating"].total == before + 8
