"""Scheduling reception days in bulk, announcing them and closing their attendance."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from itertools import cycle, islice

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext

from evaluation.base.cases.deadlines import months_after
from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_event
from evaluation.base.core.calendar import SHANGHAI, is_working_day, working_days_from
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.seats.holding import holds_seat
from evaluation.work.duty.actions.activities import plan_activity
from evaluation.work.duty.actions.attendance import record_attendance
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Activity
from evaluation.work.duty.states import ActivityState, Presence
from evaluation.work.station.errors import NobodyAssigned, NoReception, NothingToAnnounce, ReceptionNotRecorded
from evaluation.work.station.models import Reception, Station
from evaluation.work.station.queries import coming
from evaluation.work.station.ratings.reception_days import reception_days
from evaluation.work.station.transitions import ANNOUNCE, CLOSE_DAY, PLAN_ROTA


class Interval(StrEnum):
    WEEK = "week"
    TWO_WEEKS = "two_weeks"
    MONTH = "month"
    TWO_MONTHS = "two_months"


def days_of(first: date, every: str, times: int) -> Iterator[date]:
    """Yield recurring dates. If `first` is a working day, non-working dates move to the next working day."""
    for number in range(times):
        match every:
            case Interval.WEEK:
                day = first + timedelta(weeks=number)
            case Interval.TWO_WEEKS:
                day = first + timedelta(weeks=2 * number)
            case _:
                day = months_after(first, number * (2 if every == Interval.TWO_MONTHS else 1))
        yield working_days_from(day, 0) if is_working_day(first) else day


@action(PLAN_ROTA)
def plan_rota(
    *, station: Station, by: Membership, first: date, every: str, times: int, begins: time, ends: time, people: int
) -> Logged[list[Reception]]:
    """Schedule `times` reception days, rotating `people` at a time through those in office on each day.

    Each deputy gets an invitation and a calendar entry. Raises NobodyAssigned.
    """
    deputies, made = list(station.deputies.select_related("term").order_by("pk")), []
    if not deputies:
        raise NobodyAssigned
    for turn, day in enumerate(days_of(first, every, times), station.receptions.count()):
        team = [mandate for mandate in deputies if holds_seat(mandate, day)]
        if not team:
            why = gettext("None of this station's deputies is in office on %(day)s.")
            raise NobodyAssigned(
                why=why, now=gettext("Choose its deputies first, or schedule fewer days."), day=date_format(day)
            )
        size = min(people, len(team))
        start = size * turn % len(team)
        on_duty = list(islice(cycle(team), start, start + size))
        made.append(Reception(station=station, activity=_plan(station, day, begins, ends, on_duty)))
    return Logged(Reception.objects.bulk_create(made), {"days": times}, station)


@atomic_action
def record_reception(
    *,
    station: Station,
    by: Membership,
    day: date,
    begins: time,
    ends: time,
    deputies: Sequence[Mandate],
    announced_on: date | None = None,
) -> Reception:
    """Enter a reception that was held, with the deputies who came. Raises ReceptionNotRecorded."""
    PLAN_ROTA.check(by, station)
    list(Station.objects.select_for_update(no_key=True).filter(pk=station.pk).values_list("pk"))
    if day > timezone.localdate():
        raise ReceptionNotRecorded(why=gettext("That day has not come yet."), now=gettext("Schedule it instead."))
    known = reception_days([station.pk], day.year)[station.pk]
    if any(each.day == day and each.state != ActivityState.CANCELLED for each in known):
        raise ReceptionNotRecorded(day=date_format(day))
    if unseated := join_words(str(mandate.deputy) for mandate in deputies if not holds_seat(mandate, day)):
        why = gettext("Not in office on that day: %(names)s.")
        raise ReceptionNotRecorded(why=why, now=gettext("Check the day and the deputies."), names=unseated)
    activity = _plan(station, day, begins, ends, list(deputies))
    reception = Reception.objects.create(station=station, activity=activity, announced_on=announced_on)
    record_attendance(activity=activity, by=system_membership(station.congress), marks={}, rest=Presence.PRESENT)
    log_event(by, "station.record_reception", station, day=day.isoformat())
    return reception


def _plan(station: Station, day: date, begins: time, ends: time, deputies: list[Mandate]) -> Activity:
    return plan_activity(
        congress=station.congress,
        by=system_membership(station.congress),
        kind=DutyKind.STATION_DUTY,
        title=f"{station.name}代表接待日",
        place=station.address,
        notes="",
        groups=[],
        in_plan=False,
        begins_at=datetime.combine(day, begins, SHANGHAI),
        ends_at=datetime.combine(day, ends, SHANGHAI),
        mandates=deputies,
    )


@action(ANNOUNCE)
def announce_rota(*, station: Station, by: Membership) -> Logged[int]:
    """Make the planned days public, with the names of the deputies. Raises NothingToAnnounce."""
    planned = list(coming(station).filter(announced_on=None).values_list("pk", flat=True))
    count = Reception.objects.filter(pk__in=planned).update(announced_on=timezone.localdate())
    if not count:
        raise NothingToAnnounce
    return Logged(count, {"days": count})


@action(CLOSE_DAY)
def close_day(*, station: Station, by: Membership) -> Logged[Reception]:
    """Close the reception, marking deputies who have not checked in as absent. Raises NoReception."""
    begun = station.receptions.filter(activity__state="planned", activity__begins_at__lte=timezone.now())
    today = begun.select_related("activity__congress").first()
    if today is None:
        raise NoReception
    product = system_membership(station.congress)
    record_attendance(activity=today.activity, by=product, marks={}, rest=Presence.ABSENT)
    return Logged(today, {}, today)
