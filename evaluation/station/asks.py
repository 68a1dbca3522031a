"""Prompts about stations. Concerns are summarised in one line, however many there are."""

from collections.abc import Iterator
from datetime import date, datetime, timedelta
from operator import itemgetter
from typing import Any

from django.db.models import Count, F, FilteredRelation, Min, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.core.asks import Ask, asks
from evaluation.core.calendar import working_days_from
from evaluation.duty.states import ActivityState
from evaluation.roster.models import Membership
from evaluation.roster.states import Role
from evaluation.station.models import Concern, Reception, Station
from evaluation.station.naming import OF_STAFF, naming
from evaluation.station.queries import RuleBook, deadline_in, due_on
from evaluation.station.relations import own_stations
from evaluation.station.states import State

LOOK_AHEAD = 14  # days


@asks
def at_stations(who: Membership) -> Iterator[Ask]:
    book = RuleBook(who.congress_id)
    if who.role == Role.KEEPER:
        yield from _at_desks(Q(keeper=who.pk), book)
        yield from _to_close(who)
    if who.role == Role.ORGANISER:
        yield from _at_desks(Q(congress=who.congress_id, keeper=None), book)
        yield from _about_office(who, book)
    if who.role == Role.DEPARTMENT:
        waiting = Concern.objects.filter(department=who.department_id, state=State.PASSED_ON)
        clocks = waiting.order_by().values_list("clock_from", "takes_longer").annotate(Count("pk"))
        days = [
            deadline_in(State.PASSED_ON, start, book.on(start), takes_longer=takes_longer).due_on
            for start, takes_longer, _count in clocks
        ]
        if days:
            yield _counted(_("Reply to voters' concerns"), sum(row[2] for row in clocks), min(filter(None, days)))


def _about_office(who: Membership, book: RuleBook) -> Iterator[Ask]:
    """The office triages concerns that name their station's liaison officer, who cannot open them.

    It also follows up what a unit has not answered in time, and what a deputy took up and never submitted.
    """
    new = Q(state=State.HEARD, station__keeper__isnull=False)
    new &= Q(naming(F("text"), F("station__keeper__user__name"), OF_STAFF))
    elsewhere = Q(state=State.PASSED_ON) | Q(state=State.TAKEN_UP, taken_up_as__clock_from=None)
    here = Concern.objects.filter(station__in=Station.objects.filter(congress=who.congress_id).values("pk"))
    today, unanswered = timezone.localdate(), []
    for concern in here.filter(new | elsewhere).select_related("station", "taken_up_as"):
        last, page = due_on(concern, book.on(concern.clock_from)), reverse("concern", args=[concern.code])
        if concern.state == State.HEARD:
            yield Ask(_("Triage a concern that names the liaison officer"), page, concern.station.name, last)
        elif last and last < today and concern.state == State.TAKEN_UP:
            yield Ask(_("Follow up a concern whose suggestion was not submitted"), page, concern.station.name, last)
        elif last and last < today:
            unanswered.append(last)
    if unanswered:
        yield _counted(_("Follow up overdue concerns"), len(unanswered), min(unanswered))


def _at_desks(stations: Q, book: RuleBook) -> Iterator[Ask]:
    """Prompt to triage concerns and to announce the next reception day."""
    desks = _desks(timezone.now(), timezone.now() + timedelta(days=LOOK_AHEAD), stations=stations)
    if count := sum(desk["waiting"] for desk in desks):
        first = min(desk["since"] for desk in desks if desk["waiting"])
        yield _counted(_("Triage voters' concerns"), count, deadline_in(State.HEARD, first, book.on(first)).due_on)
    if desk := min((desk for desk in desks if desk["begins"]), key=itemgetter("begins"), default=None):
        last = working_days_from(timezone.localdate(desk["begins"]), -book.on().announce_days)
        yield Ask(_("Announce the next reception day"), reverse("station", args=[desk["code"]]), desk["name"], last)


def _desks(now: datetime, until: datetime, *, stations: Q) -> QuerySet[Station, Any]:
    unannounced = Reception.objects.filter(
        station=OuterRef("pk"),
        announced_on=None,
        activity__state=ActivityState.PLANNED,
        activity__begins_at__range=(now, until),
    )
    return (
        Station.objects.filter(stations)
        .alias(new=FilteredRelation("concerns", condition=Q(concerns__state=State.HEARD)))
        .annotate(
            waiting=Count("new"), since=Min("new__clock_from"), begins=unannounced.values("activity__begins_at")[:1]
        )
        .values("code", "name", "waiting", "since", "begins")
    )


def _counted(title: str, count: int, last: date | None) -> Ask:
    return Ask(title, reverse("concerns"), ngettext("%d concern", "%d concerns", count) % count, last)


def _to_close(who: Membership) -> Iterator[Ask]:
    over = Reception.objects.filter(
        station__in=own_stations(who), activity__state=ActivityState.PLANNED, activity__ends_at__lt=timezone.now()
    )
    for one in over.select_related("station", "activity"):
        page = reverse("station", args=[one.station.code])
        yield Ask(_("Record attendance"), page, str(one), timezone.localdate(one.activity.ends_at))
