"""Prompts about stations. Concerns are summarised in one line, however many there are."""

from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from operator import itemgetter
from typing import Any

from django.db.models import Count, FilteredRelation, Min, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.base.core.calendar import working_days_from
from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.states import ActivityState
from evaluation.work.station.concerns.naming import OF_STAFF, is_named
from evaluation.work.station.models import Concern, Reception, Station
from evaluation.work.station.queries import RuleBook, deadline_in
from evaluation.work.station.relations import own_stations
from evaluation.work.station.states import State

LOOK_AHEAD = 14  # days


@PROMPTS.register
def at_stations(who: Membership) -> Iterator[Ask]:
    book = RuleBook(who.congress_id)
    if who.role == Role.KEEPER:
        yield from _at_desks(_desks(Q(keeper=who.pk)), book)
        yield from _overdue(_replies_due(Concern.objects.filter(station__keeper=who.pk), book))
        yield from _to_close(who)
    if who.role == Role.ORGANISER and (desks := _desks(Q(congress=who.congress_id))):
        yield from _at_desks([desk for desk in desks if desk["keeper"] is None], book)
        yield from _about_office(who, book)
    if who.role == Role.DEPARTMENT:
        waiting = _replies_due(Concern.objects.filter(department=who.department_id), book)
        if waiting:
            yield _counted(_("Reply to voters' concerns"), waiting.total(), min(waiting))


def _replies_due(concerns: QuerySet[Concern], book: RuleBook) -> Counter[date]:
    """How many of those that were passed on are due on each day."""
    passed_on, due = concerns.filter(state=State.PASSED_ON).order_by(), Counter[date]()
    for start, takes_longer, count in passed_on.values_list("clock_from", "takes_longer").annotate(Count("pk")):
        if last := deadline_in(State.PASSED_ON, start, book.on(start), takes_longer=takes_longer).due_on:
            due[last] += count
    return due


def _about_office(who: Membership, book: RuleBook) -> Iterator[Ask]:
    """The office triages concerns that name their station's liaison officer, who cannot open them.

    It also follows up what a station or a unit has not answered in time, and what a deputy took up and never submitted.
    """
    new = Q(state=State.HEARD, station__keeper__isnull=False)
    unsubmitted = Q(state=State.TAKEN_UP, taken_up_as__clock_from=None)
    here = Concern.objects.filter(station__in=Station.objects.filter(congress=who.congress_id).values("pk"))
    concerns = here.filter(new | unsubmitted, state__in=(State.HEARD, State.TAKEN_UP))  # the states alone have an index
    columns = ("code", "state", "text", "clock_from", "takes_longer", "station__name", "station__keeper__user__name")
    today, due = timezone.localdate(), _replies_due(here, book)
    for code, state, text, start, takes_longer, station, keeper in concerns.values_list(*columns):
        if state == State.TAKEN_UP:  # a draft has the time of a reply
            last = deadline_in(State.PASSED_ON, start, book.on(start), takes_longer=takes_longer).due_on
            if last and last < today:
                title = _("Follow up a concern whose suggestion was not submitted")
                yield Ask(title, reverse("concern", args=[code]), station, last)
        elif is_named(text, keeper, OF_STAFF):
            last = deadline_in(State.HEARD, start, book.on(start)).due_on
            yield Ask(
                _("Triage a concern that names the liaison officer"), reverse("concern", args=[code]), station, last
            )
        elif last := deadline_in(State.HEARD, start, book.on(start)).due_on:
            due[last] += 1
    yield from _overdue(due)


def _overdue(due: Counter[date]) -> Iterator[Ask]:
    if late := {last: count for last, count in due.items() if last < timezone.localdate()}:
        yield _counted(_("Follow up overdue concerns"), sum(late.values()), min(late))


def _at_desks(desks: list[Mapping[str, Any]], book: RuleBook) -> Iterator[Ask]:
    """Prompt to triage concerns and to announce the next reception day."""
    if count := sum(desk["waiting"] for desk in desks):
        first = min(desk["since"] for desk in desks if desk["waiting"])
        yield _counted(_("Triage voters' concerns"), count, deadline_in(State.HEARD, first, book.on(first)).due_on)
    if desk := min((desk for desk in desks if desk["begins"]), key=itemgetter("begins"), default=None):
        last = working_days_from(timezone.localdate(desk["begins"]), -book.on().announce_days)
        yield Ask(_("Announce the next reception day"), reverse("station", args=[desk["code"]]), desk["name"], last)


def _desks(stations: Q) -> list[Mapping[str, Any]]:
    now = timezone.now()
    unannounced = Reception.objects.filter(
        station=OuterRef("pk"),
        announced_on=None,
        activity__state=ActivityState.PLANNED,
        activity__begins_at__range=(now, now + timedelta(days=LOOK_AHEAD)),
    )
    return list(
        Station.objects.filter(stations)
        .alias(new=FilteredRelation("concerns", condition=Q(concerns__state=State.HEARD)))
        .annotate(
            waiting=Count("new"), since=Min("new__clock_from"), begins=unannounced.values("activity__begins_at")[:1]
        )
        .values("code", "name", "keeper", "waiting", "since", "begins")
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
