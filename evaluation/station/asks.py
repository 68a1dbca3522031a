"""What people are asked about stations: one line for each station, however many voters came."""

from collections.abc import Iterator
from datetime import timedelta

from django.db.models import Count, Min, Q, QuerySet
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
from evaluation.station.queries import RuleBook
from evaluation.station.relations import own_stations
from evaluation.station.states import State

LOOK_AHEAD = 14  # days


@asks
def at_stations(who: Membership) -> Iterator[Ask]:
    if who.role == Role.KEEPER:
        yield from _to_sort(who, Station.objects.filter(keeper=who))
        yield from _to_close(who)
        yield from _to_announce(who, Q(station__keeper=who))
    if who.role == Role.ORGANISER and (unkept := Station.objects.filter(congress=who.congress_id, keeper=None)):
        yield from _to_announce(who, Q(station__in=unkept))
        yield from _to_sort(who, unkept)
    if who.role == Role.DEPARTMENT:
        waiting = Concern.objects.filter(department=who.department_id, state=State.PASSED_ON)
        yield from _counted(who, waiting, _("Reply to voters' concerns"), "answer_days")


def _to_sort(who: Membership, stations: QuerySet[Station]) -> Iterator[Ask]:
    heard = Concern.objects.filter(station__in=stations.values("pk"), state=State.HEARD)
    yield from _counted(who, heard, _("Triage voters' concerns"), "sort_days")


def _counted(who: Membership, waiting: QuerySet[Concern], title: str, limit: str) -> Iterator[Ask]:
    """One line for all that wait, with the day of the first."""
    sums = waiting.aggregate(count=Count("pk"), first=Min("clock_from"))
    if sums["count"]:
        days = getattr(RuleBook(who.congress_id).on(sums["first"]), limit)
        about = ngettext("%d concern", "%d concerns", sums["count"]) % sums["count"]
        yield Ask(title, reverse("concerns"), about, working_days_from(sums["first"], days))


def _to_close(who: Membership) -> Iterator[Ask]:
    over = Reception.objects.filter(
        station__in=own_stations(who), activity__state=ActivityState.PLANNED, activity__ends_at__lt=timezone.now()
    )
    for one in over.select_related("station", "activity"):
        page = reverse("station", args=[one.station.code])
        yield Ask(_("Record attendance"), page, str(one), timezone.localdate(one.activity.ends_at))


def _to_announce(who: Membership, where: Q) -> Iterator[Ask]:
    """The next day that is planned and not public yet, early enough to announce it in time."""
    soon = timezone.now() + timedelta(days=LOOK_AHEAD)
    planned = Reception.objects.filter(
        where,
        announced_on=None,
        activity__state=ActivityState.PLANNED,
        activity__begins_at__range=(timezone.now(), soon),
    )
    for one in planned.select_related("station", "activity").order_by("activity__begins_at")[:1]:
        day = timezone.localdate(one.activity.begins_at)
        last = working_days_from(day, -RuleBook(who.congress_id).on().announce_days)
        yield Ask(_("Announce the next reception day"), reverse("station", args=[one.station.code]), str(one), last)
