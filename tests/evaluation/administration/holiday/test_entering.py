"""A year that no library knows is entered on the page, and everything that counts working days follows."""

import re
from datetime import date, time, timedelta

import pytest
import time_machine
from django.utils import timezone

from config.options import checks
from evaluation.administration.holiday import entered
from evaluation.administration.holiday.actions import FOLLOW, enter_holidays, follow_upgrade
from evaluation.administration.holiday.errors import YearClosed
from evaluation.administration.holiday.models import HolidayEntry
from evaluation.base.core.calendar import holiday_on, is_known, is_working_day, last_day_as_told, working_days_from
from evaluation.base.core.models import AuditEvent, Job, Notice, Todo
from evaluation.base.roster.states import Role
from evaluation.work.duty.actions.records import add_record
from evaluation.work.duty.models import Activity
from evaluation.work.station.actions.rota import plan_rota
from tests.factories import make_station
from tests.people import join, make_user
from workflows.jobs.run import run_due

pytestmark = pytest.mark.django_db

PAGE = "/holidays/?year=2039"
TEXT = "1月1日至4日放假调休，共4天。1月9日（周日）上班。"  # fictitious


@pytest.fixture(autouse=True)
def clock():
    with time_machine.travel("2038-12-20 10:00 +0800") as traveller:
        yield traveller


@pytest.fixture
def administrator(people):
    return join(make_user("qu-admin", "区管理员"), people.district, Role.ADMINISTRATOR)


def enter(by, text=TEXT):
    enter_holidays(year=2039, text=text, by=by)
    entered.reload()


def test_a_year_is_missing_until_its_previewed_text_is_saved(administrator, signed_in) -> None:
    client = signed_in(administrator)
    status = client.get("/settings/health/").content.decode()
    assert "2038年的放假安排尚未录入" in status
    assert 'href="/holidays/"' in status
    enter_holidays(year=2038, text="1月1日放假", by=administrator)
    assert "2039年的放假安排尚未录入" in client.get("/holidays/").content.decode()
    assert "/holidays/" in next(iter(checks._holidays())).hint

    refused = client.post(PAGE, {"text": "2月30日放假"})
    assert (refused.status_code, ">\n2月30日放假</textarea>" in refused.content.decode()) == (422, True)
    preview = client.post(PAGE, {"text": TEXT}).content.decode()
    assert "缺少春节" in preview
    checksum = re.search('name="save" value="(.+?)"', preview)[1]
    assert client.post(PAGE, {"text": TEXT + "2月1日放假", "save": checksum}).status_code == 200, "previewed again"
    assert not is_known(2039)

    assert "区管理员于" in client.post(PAGE, {"text": TEXT, "save": checksum}, follow=True).content.decode()
    assert [is_working_day(date(2039, 1, day)) for day in (4, 5, 8, 9)] == [False, True, False, True]
    assert holiday_on(date(2039, 1, 4)).chinese == "元旦"
    assert "尚未录入" not in client.get("/settings/health/").content.decode()
    assert not list(checks._holidays())
    assert AuditEvent.objects.last().facts == {"year": 2039, "days_off": 4, "worked": 1}
    with pytest.raises(YearClosed):
        enter_holidays(year=2037, text="1月1日放假", by=administrator)


def test_another_process_follows_with_one_query(administrator, monkeypatch, django_assert_num_queries) -> None:
    enter_holidays(year=2039, text=TEXT, by=administrator)  # its commit is not seen here
    monkeypatch.setattr(entered, "MAX_AGE", 1000)
    entered.memory.read_at = entered.monotonic()
    assert working_days_from(date(2038, 12, 31), 1) == date(2039, 1, 3)
    entered.memory.read_at -= 1001
    with django_assert_num_queries(1):
        assert [working_days_from(date(2038, 12, 31), count).day for count in (1, 4)] == [5, 9]


def test_a_correction_replaces_the_year_and_shortens_nobodys_time_to_object(administrator, clock) -> None:
    sunday, monday = date(2039, 1, 9), date(2039, 1, 10)
    enter(administrator)
    assert [last_day_as_told(sunday, date(2038, 12, day)) for day in (19, 20, 21)] == [monday, monday, sunday]
    clock.shift(timedelta(days=5))
    enter(administrator, "1月1日至3日放假")
    assert (is_working_day(date(2039, 1, 4)), is_working_day(sunday)) == (True, False)
    assert [last_day_as_told(date(2039, 1, 4), date(2038, 12, day)).day for day in (22, 26)] == [5, 4]
    assert HolidayEntry.objects.count() == 2


def test_stored_deadlines_follow_and_reception_days_are_reported(people, administrator, signed_in, clock) -> None:
    add_record(
        mandate=people.deputy_mandate, by=people.deputy, kind="visit_voters", day=timezone.localdate(), title="走访选民"
    )
    assert {todo.due_on for todo in Todo.objects.filter(subject_type="duty.month")} == {date(2039, 1, 7)}
    station = make_station(people.insider, people.deputy_mandate)
    rota = {"every": "week", "times": 3, "begins": time(9), "ends": time(11), "people": 1}
    plan_rota(station=station, by=people.insider, first=date(2038, 12, 28), **rota)
    planned = list(Activity.objects.values_list("code", "begins_at"))

    enter(administrator)
    clock.shift(timedelta(minutes=1))
    run_due()
    assert {todo.due_on for todo in Todo.objects.filter(subject_type="duty.month")} == {date(2039, 1, 10)}
    assert list(Activity.objects.values_list("code", "begins_at")) == planned
    assert Notice.objects.get(user=people.insider.user, link="/holidays/").facts == {"count": 1}
    page = signed_in(people.insider).get(PAGE).content.decode()
    assert [code in page for code, _begins in planned] == [False, True, False]
    assert planned[1][0] not in signed_in(people.stranger).get(PAGE).content.decode()


def test_an_upgrade_recalculates_once_for_each_version_of_the_library(people) -> None:
    for _time in range(2):
        follow_upgrade(using="default")
    assert Job.objects.filter(kind=FOLLOW).count() == 1
