"""Marks that say nothing, late claims, and entries that turn out to be wrong."""

from datetime import date, timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.calendar import working_days_from
from evaluation.base.core.models import Notice, Todo
from evaluation.work.duty.actions.attendance import record_attendance
from evaluation.work.duty.actions.records import add_record, refuse_record
from evaluation.work.duty.attendance.text import ABSENT, Mark
from evaluation.work.duty.models import Record
from evaluation.work.duty.queries import verified
from tests.factories import make_activity
from tests.people import sign_in


def add(people, by, days_ago=0):
    day = timezone.localdate() - timedelta(days=days_ago)
    return add_record(mandate=people.deputy_mandate, by=by, kind="visit_voters", day=day, title="走访")


def test_whoever_is_left_unmarked_on_the_page_was_present(people):
    activity = make_activity(people.insider, days=-1)
    marks = dict.fromkeys(activity.attendances.values_list("mandate", flat=True), Mark())
    marks[people.deputy_mandate.pk] = Mark(ABSENT)
    assert record_attendance(activity=activity, by=people.insider, marks=marks, rest="present").state == "held"
    assert sorted(activity.attendances.values_list("presence", flat=True)) == ["absent", *["present"] * 3]


def test_a_late_claim_gives_its_checker_five_working_days(people):
    add(people, people.deputy, days_ago=150)
    assert Todo.objects.get(kind="duty.check_records").due_on == working_days_from(timezone.localdate(), 5)


def test_the_deputy_is_told_of_a_refused_claim(people):
    claim = refuse_record(record=add(people, people.deputy), by=people.insider, reason="own_job")
    assert Notice.objects.get(user=people.deputy.user).link == reverse("record", args=[claim.code])


def test_the_office_strikes_its_mistake_and_a_leader_cannot(people):
    address, sent = reverse("refuse_record", args=[add(people, people.insider).code]), {"strike": 1, "reason": "twice"}
    assert sign_in(people.colleague).post(address, sent).status_code == 403
    sign_in(people.insider).post(address, sent)
    assert Record.objects.get().state == "not_counted"


def test_a_number_of_opinions_is_not_taken_for_a_number_of_receptions(people):
    typed = {"name": "唐小溪", "kind": "station_duty", "title": "接待", "day": timezone.localdate(), "quantity": 5}
    assert list(sign_in(people.insider).post(reverse("add_record"), typed).context["form"].errors) == ["quantity"]


@pytest.mark.parametrize(("day", "due"), [(7, date(2026, 4, 8)), (8, date(2026, 4, 8)), (9, date(2026, 4, 16))])
def test_a_claim_is_late_only_after_the_day_for_checking_its_month(people, day, due):
    with time_machine.travel(f"2026-04-{day:02} 09:00+08:00"):
        add(people, people.deputy, days_ago=20)
    assert Todo.objects.get(kind="duty.check_records").due_on == due


def test_a_period_has_its_first_and_last_day(people):
    days = [add(people, people.insider, days_ago=ago).day for ago in (4, 3, 2, 1, 0)]
    assert sorted(fact.day for fact in verified(people.town, days[1], days[3])) == days[1:4]
