"""Where former deputies leave gaps at stations and in rotas, and who could fill them."""

from collections import defaultdict
from dataclasses import dataclass

from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from evaluation.base.roster.models import Mandate
from evaluation.outcomes.succession.models import ByElection
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.states import ActivityState
from evaluation.work.station.models import Station
from evaluation.work.station.relations import seated_on_the_day


def understaffed(congress_id: int) -> QuerySet[Activity]:
    """Coming activities and reception days that invite somebody who will have left by then, or have nobody left."""
    former = Attendance.objects.filter(~seated_on_the_day(), activity=OuterRef("pk"))
    coming = Activity.objects.filter(congress=congress_id, state=ActivityState.PLANNED, begins_at__gt=timezone.now())
    anybody = Attendance.objects.filter(activity=OuterRef("pk"))
    return coming.filter(Exists(former) | ~Exists(anybody))


@dataclass(frozen=True, slots=True)
class Team:
    """A station's deputies now, and those who could join them."""

    station: Station
    serving: list[Mandate]
    proposed: list[Mandate]
    has_lost_all: bool


def teams_of(congress_id: int) -> list[Team]:
    """A station that lost everybody is offered the re-elected and the new deputies of its constituencies.

    Any other is offered the successors of its former deputies, unless they have a station.
    """
    mandates = {row.pk: row for row in Mandate.objects.filter(term__congress=congress_id).select_related("deputy")}
    running = [mandate for mandate in mandates.values() if mandate.ended_on is None]
    successors = dict(
        ByElection.objects.filter(vacancy__term__congress=congress_id).values_list("vacancy", "successor")
    )
    linked = defaultdict(list)
    links = Station.deputies.through.objects.filter(station__congress=congress_id).order_by("mandate")
    for station_id, mandate_id in links.values_list("station", "mandate"):
        linked[station_id].append(mandates[mandate_id])
    placed = {mandate.deputy_id for team in linked.values() for mandate in team if mandate.ended_on is None}
    free, teams = [mandate for mandate in running if mandate.deputy_id not in placed], []
    for station in Station.objects.filter(congress=congress_id):
        serving = [mandate for mandate in linked[station.pk] if mandate.ended_on is None]
        former = [mandate for mandate in linked[station.pk] if mandate.ended_on]
        heirs = {successors.get(mandate.pk) for mandate in former}
        last_day = max((mandate.ended_on for mandate in former if mandate.ended_on), default=None)
        last = [] if serving else [mandate for mandate in former if mandate.ended_on == last_day]
        people, places = {mandate.deputy_id for mandate in last}, {mandate.constituency_id for mandate in last} - {None}
        proposed = {
            mandate.deputy_id: mandate
            for mandate in reversed(free)
            if mandate.pk in heirs or mandate.deputy_id in people or mandate.constituency_id in places
        }
        teams.append(Team(station, serving, list(proposed.values())[::-1], bool(last)))
    return teams
