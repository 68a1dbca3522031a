"""From the plan to the list of who was there."""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from evaluation.base.core.errors import ChangedMeanwhile, NotAllowed, NotYourself, ReasonMissing
from evaluation.base.core.models import AuditEvent, Notice, Todo
from evaluation.base.core.pages.asks import asked_of
from evaluation.base.roster.models import Membership
from evaluation.work.duty.actions.activities import (
    answer_invitation,
    cancel_activity,
    decide_leave,
    edit_activity,
    half_days,
    plan_activity,
    publish_work_plan,
    remind_invited,
    renew_calendar_address,
)
from evaluation.work.duty.actions.attendance import record_sentence
from evaluation.work.duty.errors import AlreadyStarted, NothingPlanned, NotNow
from evaluation.work.duty.forms import ActivityForm
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.papers import work_plan
from evaluation.work.duty.presenters.activities import ActivityPage
from evaluation.work.duty.presenters.month import MonthPage
from evaluation.work.duty.presenters.year import Participation
from evaluation.work.duty.states import Answer
from tests.factories import make_activity
from tests.people import People


def of(activity: Activity, name: str) -> Attendance:
    return activity.attendances.get(mandate__deputy__name=name)


def test_everybody_whom_it_is_for_is_invited_once(people: People) -> None:
    everybody = make_activity(people.insider, days=3)
    assert everybody.attendances.count() == people.town.deputies.count()
    few = make_activity(people.insider, groups=[people.second_group], days=3)
    assert {one.mandate.group for one in few.attendances.all()} == {people.second_group}


def test_what_a_leader_plans_is_for_the_own_group(people: People) -> None:
    activity = make_activity(people.colleague, groups=[people.second_group], days=3)
    assert {one.mandate.group for one in activity.attendances.all()} == {people.first_group}
    with pytest.raises(NotAllowed):
        cancel_activity(activity=activity, reason="大雪", by=people.other_leader)


def test_a_change_of_groups_keeps_the_answers_of_those_who_stay(people: People) -> None:
    activity = make_activity(people.insider, days=3)
    answer_invitation(attendance=of(activity, "唐小溪"), comes=True, by=people.deputy)
    facts = {name: getattr(activity, name) for name in ("kind", "title", "place", "begins_at", "ends_at", "notes")}
    changed = edit_activity(
        activity=activity, lock_version=0, groups=[people.first_group], in_plan=True, by=people.insider, **facts
    )
    assert changed.attendances.count() == people.first_group.mandates.count()
    assert of(changed, "唐小溪").answer == Answer.COMING
    with pytest.raises(ChangedMeanwhile):
        edit_activity(activity=activity, lock_version=0, groups=[], in_plan=True, by=people.insider, **facts)


def test_only_who_has_not_answered_is_reminded_and_once_a_day(people: People) -> None:
    activity = make_activity(people.insider, days=3)
    answer_invitation(attendance=of(activity, "唐小溪"), comes=True, by=people.deputy)
    for _again in range(2):
        remind_invited(activity=activity, by=people.insider)
    told = Notice.objects.values_list("user", flat=True)
    assert sorted(told) == sorted({people.colleague_as_deputy.user_id, people.other_deputy.user_id})
    assert ActivityPage(activity, people.insider).silent == len(told)
    assert not ActivityPage(activity, people.deputy).silent
    people.other_deputy.ended_at = timezone.now()
    people.other_deputy.save()
    assert ActivityPage(activity, people.insider).silent == 1, "a deputy without an account gets no reminder"


def test_leave_is_asked_with_a_reason_and_granted_by_somebody_else(people: People) -> None:
    activity = make_activity(people.colleague, days=3)
    own = of(activity, "苏映荷")
    with pytest.raises(ReasonMissing):
        answer_invitation(attendance=own, comes=False, by=people.colleague_as_deputy)
    answer_invitation(attendance=own, comes=False, reason="出差", by=people.colleague_as_deputy)
    with pytest.raises(NotYourself):
        decide_leave(attendance=own, granted=True, by=people.colleague)
    decide_leave(attendance=own, granted=True, by=people.insider)
    assert of(activity, "苏映荷").answer == Answer.EXCUSED


def test_nobody_answers_after_the_beginning(people: People) -> None:
    activity = make_activity(people.insider, hours=-1)
    with pytest.raises(AlreadyStarted):
        answer_invitation(attendance=of(activity, "唐小溪"), comes=True, by=people.deputy)


@time_machine.travel("2026-06-01 09:00+08:00")  # the five days are in one year
def test_who_took_part_is_counted_by_invitations(people: People) -> None:
    """Shigu: 参与率始终保持在95%以上."""
    for number in range(5):
        activity = make_activity(people.insider, days=-1 - number)
        record_sentence(activity=activity, line="" if number else "唐小溪请假", by=people.insider)
    page = Participation(people.insider, timezone.localdate(activity.begins_at).year)
    assert page.title == "参加率95.0%"
    assert sum(row["sum_invited"] for _level, row in page.levels) == page.total("invited")
    assert [figure["value"] for figure in page.figures] == [20, 19, 1, 0, 0]


def test_the_plan_of_the_year_is_published_and_printed(people: People) -> None:
    with pytest.raises(NothingPlanned):
        publish_work_plan(congress=people.town, year=2026, by=people.insider)
    begins = datetime(2026, 3, 27, 1, tzinfo=UTC)
    plan_activity(
        congress=people.town,
        by=people.insider,
        kind="session",
        title="镇人代会",
        place="礼堂",
        begins_at=begins,
        ends_at=begins + timedelta(days=2),
        notes="",
        in_plan=True,
        groups=[people.first_group],
    )
    publish_work_plan(congress=people.town, year=2026, by=people.insider)
    (row,) = work_plan(people.town, 2026).activities
    assert (row.when, row.kind, row.for_whom) == ("3月27日至29日", "人代会", "第一代表小组")


def test_the_page_of_an_activity_says_who_came(people: People, signed_in: Callable[[Membership], Client]) -> None:
    activity = make_activity(people.insider, days=-1)
    record_sentence(activity=activity, line="唐小溪请假、苏映荷缺席；温向阳发言", by=people.insider)
    figures = ActivityPage(Activity.objects.get(), people.insider).figures
    assert [figure["value"] for figure in figures] == [4, 2, 1, 1, 1]
    for path in ("", "attendance/", "attendance/list/", "desk/?q=唐"):
        page = signed_in(people.insider).get(f"/activities/{activity.code}/{path}")
        assert "唐小溪" in page.content.decode() or path == "attendance/"


def test_a_cancelled_activity_is_neither_answered_nor_held(people: People) -> None:
    activity = make_activity(people.insider, hours=1)
    cancel_activity(activity=activity, reason="大雪", by=people.insider)
    with pytest.raises(AlreadyStarted):
        answer_invitation(attendance=of(activity, "唐小溪"), comes=True, by=people.deputy)
    with pytest.raises(NotNow):
        record_sentence(activity=activity, line="全部到会", by=people.insider)


def test_an_attendance_has_no_event_and_no_to_do_of_its_own(people: People) -> None:
    activity = make_activity(people.insider, days=-1)
    record_sentence(activity=activity, line="唐小溪请假", by=people.insider)
    assert AuditEvent.objects.filter(action__startswith="duty.").count() == 3  # planned, put down, held
    assert not Todo.objects.exists()


def test_the_home_page_asks_for_what_is_due(people: People) -> None:
    coming, over = make_activity(people.insider, days=3), make_activity(people.insider, days=-1)
    assert [ask.url for ask in asked_of(people.deputy)] == [f"/activities/{coming.code}/"]
    answer_invitation(attendance=of(coming, "唐小溪"), comes=False, reason="出差", by=people.deputy)
    assert asked_of(people.deputy) == []
    assert {ask.url for ask in asked_of(people.insider) if not ask.can_wait} == {
        f"/activities/{coming.code}/",
        f"/activities/{over.code}/attendance/",
    }


@pytest.mark.parametrize(("hours", "days", "halves"), [(3, 0, 1), (8, 0, 2), (8, 3, 8)])
def test_half_days(hours: int, days: int, halves: int) -> None:
    nine = datetime(2026, 3, 27, 1, tzinfo=UTC)  # in Shanghai
    assert half_days(nine, nine + timedelta(hours=hours, days=days)) == halves


def test_a_telephone_reads_the_calendar_without_a_sign_in_until_the_address_is_renewed(people: People) -> None:
    activity = make_activity(people.insider, days=3)
    cancelled = make_activity(people.insider, groups=[people.second_group], days=3)
    address = f"/calendar/{renew_calendar_address(by=people.deputy).secret}.ics"
    answer = Client().get(address)
    text = answer.content.decode()
    assert answer["Content-Type"].startswith("text/calendar")
    assert f"DTSTART:{activity.begins_at.astimezone(UTC):%Y%m%dT%H%M%SZ}" in text
    assert cancelled.code not in text  # not invited
    cancel_activity(activity=activity, reason="大雪", by=people.insider)
    assert "STATUS:CANCELLED" in Client().get(address).content.decode()
    renew_calendar_address(by=people.deputy)
    assert Client().get(address).status_code == 404
    assert timezone.now() < activity.begins_at


def test_an_activity_without_an_end_takes_two_hours(people: People) -> None:
    facts = {"kind": "inspection", "title": "视察水厂", "begins_at": "2099-05-06T09:00", "place": "河湾水厂"}
    form = ActivityForm(facts, member=people.insider)
    assert form.is_valid(), form.errors
    assert form.cleaned_data["ends_at"] - form.cleaned_data["begins_at"] == timedelta(hours=2)


def test_a_month_shows_its_activities_and_days_off(people: People) -> None:
    with time_machine.travel(datetime(2026, 10, 1, 1, tzinfo=UTC), tick=False):
        activity = make_activity(people.insider, days=12)
        page = MonthPage(Activity.objects.all(), "2026-10")
        days = {one.day.day: one for week in page.weeks() for one in week if one.inside}
    assert [day for day, one in days.items() if one.activities] == [activity.begins_at.day]
    assert [days[day].works for day in (1, 9, 10, 11)] == [False, True, True, False]  # the 10th makes up for the feast
    assert (page.before.month, page.after.month) == (9, 11)
    for odd in ("2027-13", "0001-01", "9999-12", "x"):
        assert MonthPage(Activity.objects.all(), odd).first == timezone.localdate().replace(day=1)
    assert MonthPage(Activity.objects.all(), "nonsense").first.day == 1


@pytest.mark.parametrize(("minutes", "morning", "afternoon"), [(-1, 1, 2), (0, 1, 1), (1, 2, 1)])
def test_noon_ends_the_morning_and_begins_the_afternoon(minutes, morning, afternoon):
    noon, hours = datetime(2026, 3, 27, 4, tzinfo=UTC) + timedelta(minutes=minutes), timedelta(hours=3)
    assert (half_days(noon - hours, noon), half_days(noon, noon + hours)) == (morning, afternoon)
