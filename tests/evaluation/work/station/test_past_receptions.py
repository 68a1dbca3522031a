"""A station that is kept on paper gets its receptions counted."""

from datetime import date, datetime, time
from importlib import import_module
from types import SimpleNamespace

import pytest
import time_machine
from django.apps import apps
from django.db import connection
from django.urls import reverse

from evaluation.base.core.calendar import SHANGHAI
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile as Page
from evaluation.outcomes.figures.statistics import _stations
from evaluation.outcomes.points.queries import attendance_in
from evaluation.work.duty.actions.activities import plan_activity
from evaluation.work.duty.actions.attendance import record_attendance, record_sentence
from evaluation.work.duty.models import DutyYear, Month, Record
from evaluation.work.station.actions.rota import record_reception
from evaluation.work.station.errors import ReceptionNotRecorded
from evaluation.work.station.ratings.figures import shares_of
from evaluation.work.station.ratings.stars import Share
from tests.factories import make_station
from tests.people import sign_in

HOURS = {"begins": time(9), "ends": time(11)}


@pytest.fixture(autouse=True)
def december():
    with time_machine.travel("2026-12-01 09:00+08:00"):
        yield


def counted(station):
    shares = shares_of([station], 2026)[station.pk]
    return [shares[line] for line in ("receptions", "recorded", "announced")]


def in_ledger(mandate, day, title="进站接待群众", state="verified"):
    month = Month.objects.get_or_create(congress=mandate.deputy.congress, first_day=day.replace(day=1))[0]
    Record.objects.create(
        mandate=mandate, congress=month.congress, month=month, kind="station_duty", day=day, title=title, state=state
    )


def test_a_past_day_is_entered_with_who_came_and_only_once(people):
    station, client = make_station(people.insider, people.deputy_mandate, people.other_mandate), sign_in(people.insider)
    typed = {"day": "2026-05-15", "announced_on": "2026-05-01", "deputies": people.deputy_mandate.pk, **HOURS}
    page = reverse("record_reception", args=[station.code])
    assert client.post(page, typed).status_code == 302
    assert counted(station) == [Share(1, 1)] * 3
    came = station.receptions.get().activity.attendances.values_list("mandate", "presence")
    assert list(came) == [(people.deputy_mandate.pk, "present")]
    assert "已有2026年5月15日的接待" in client.post(page, typed).text


@pytest.mark.parametrize("day", [date(2026, 12, 2), date(2001, 5, 15)])
def test_no_reception_is_entered_ahead_or_outside_the_mandate(people, day):
    station = make_station(people.insider, people.deputy_mandate)
    with pytest.raises(ReceptionNotRecorded):
        record_reception(station=station, by=people.insider, day=day, deputies=[people.deputy_mandate], **HOURS)


def test_station_duty_in_lists_and_ledgers_counts_once_a_day(people):
    station = make_station(people.insider, people.deputy_mandate, people.other_mandate)
    begins = datetime(2026, 5, 15, 7, tzinfo=SHANGHAI)
    activity = plan_activity(
        congress=people.town,
        by=people.insider,
        kind="station_duty",
        title="接待选民",
        place="",
        notes="",
        groups=[],
        in_plan=False,
        begins_at=begins,
        ends_at=begins,
    )
    record_attendance(activity=activity, by=people.insider, marks={}, rest="present")
    in_ledger(people.deputy_mandate, date(2026, 5, 15))
    in_ledger(people.other_mandate, date(2026, 6, 15))
    in_ledger(people.other_mandate, date(2026, 7, 15), state="claimed")
    assert counted(station) == [Share(2, 2), Share(2, 2), Share(0, 0)]
    assert next(_stations(people.town, 2026)).lines[-1].count == 2


def test_a_deputy_of_two_stations_counts_for_the_one_that_is_named(people):
    east = make_station(people.insider, people.deputy_mandate, name="河东联络站")
    west = make_station(people.insider, people.deputy_mandate, people.other_mandate, name="河西联络站")
    in_ledger(people.deputy_mandate, date(2026, 5, 15), "在河东联络站接待群众")
    in_ledger(people.deputy_mandate, date(2026, 6, 15))
    in_ledger(people.other_mandate, date(2026, 7, 15), "到河东联络站接待")
    assert [counted(station)[0].done for station in (east, west)] == [1, 0]


@pytest.mark.slow
def test_a_deputy_added_afterwards_counts_like_one_entered_at_first(people):
    first, added = people.deputy_mandate, people.other_mandate
    station, day = make_station(people.insider, first, added), date(2026, 5, 15)
    activity = record_reception(station=station, by=people.insider, day=day, deputies=[first], **HOURS).activity
    record_sentence(activity=activity, by=people.insider, line=f"{added.deputy.name}到会")
    for mandate in (first, added):
        paper = duty_file(Page(mandate, people.insider))
        assert sum(year.present or 0 for year in paper.years) == len(paper.done) == 1
        assert attendance_in(day, day, [mandate.pk]) == {mandate.pk: {"invited": 1, "came": 1, "excused": 0}}
    assert sign_in(people.other_deputy).get(reverse("my_duty")).context["page"].came == 1
    record_sentence(activity=activity, by=people.insider, line=f"{added.deputy.name}缺席")
    assert added.duty_years.values_list("invited", "came").get() == (0, 0)


@pytest.mark.slow
def test_totals_stored_without_the_uninvited_are_brought_up_to_date(people):
    first, added = people.deputy_mandate, people.other_mandate
    station, day = make_station(people.insider, first, added), date(2026, 5, 15)
    activity = record_reception(station=station, by=people.insider, day=day, deputies=[first], **HOURS).activity
    record_sentence(activity=activity, by=people.insider, line=f"{added.deputy.name}到会")
    added.duty_years.update(invited=0, came=0)
    for _twice in range(2):
        import_module("evaluation.work.duty.migrations.0006_count_uninvited").count_uninvited(
            apps, SimpleNamespace(connection=connection)
        )
    assert list(DutyYear.objects.values_list("invited", "came")) == [(1, 1)] * 2
