"""Finds the gaps that former deputies leave at liaison stations and in rotas, and proposes who could fill them."""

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
    """Return the coming activities and reception days that invite nobody, or a deputy who will have left by then."""
    former = Attendance.objects.filter(~seated_on_the_day(), activity=OuterRef("pk"))
    coming = Activity.objects.filter(congress=congress_id, state=ActivityState.PLANNED, begins_at__gt=timezone.now())
    anybody = Attendance.objects.filter(activity=OuterRef("pk"))
    return coming.filter(Exists(former) | ~Exists(anybody))


@dataclass(frozen=True, slots=True)
class Team:
    """A station's serving deputies, and those proposed to join them. `has_lost_all`: it has only former deputies."""

    station: Station
    serving: list[Mandate]
    proposed: list[Mandate]
    has_lost_all: bool


def teams_of(congress_id: int) -> list[Team]:
    """Return the team of each station. Only serving deputies who have no station yet are proposed.

    Each station is offered those who succeeded its former deputies in a by-election. A station that has lost all its
    deputies is also offered those who left it last, if they were re-elected, and the serving deputies of their
    constituencies.
    """
    mandates = {row.pk: row for row in Mandate.objects.filter(term__congress=congress_id).select_related("deputy")}
    running = [mandate for mandate in mandates.values() if mandate.ended_on is None]
    successors = dict(
        ByElection.objects.filter(vacancy__term__congress=congress_id).values_list("vacancy", "successor")
    )
    by_station = defaultdict(list)
    links = Station.deputies.through.objects.filter(station__congress=congress_id).order_by("mandate")
    for station_id, mandate_id in links.values_list("station", "mandate"):
        by_station[station_id].append(mandates[mandate_id])
    with_station = {mandate.deputy_id for team in by_station.values() for mandate in team if mandate.ended_on is None}
    without_station, teams = [mandate for mandate in running if mandate.deputy_id not in with_station], []
    for station in Station.objects.filter(congress=congress_id):
        serving = [mandate for mandate in by_station[station.pk] if mandate.ended_on is None]
        former = [mandate for mandate in by_station[station.pk] if mandate.ended_on]
        successor_ids = {successors.get(mandate.pk) for mandate in former}
        last_day = max((mandate.ended_on for mandate in former if mandate.ended_on), default=None)
        left_last = [] if serving else [mandate for mandate in former if mandate.ended_on == last_day]
        deputy_ids = {mandate.deputy_id for mandate in left_last}
        constituency_ids = {mandate.constituency_id for mandate in left_last} - {None}
        # A deputy with two matching mandates is proposed once, with the first of them.
        proposed = {
            mandate.deputy_id: mandate
            for mandate in reversed(without_station)
            if mandate.pk in successor_ids
            or mandate.deputy_id in deputy_ids
            or mandate.constituency_id in constituency_ids
        }
        teams.append(Team(station, serving, list(proposed.values())[::-1], bool(left_last)))
    return teams
