"""Computes the yearly inputs to station star ratings in bulk, from stored data instead of paperwork."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from functools import reduce
from operator import or_

from django.db.models import Count, Q
from django.utils import timezone

from evaluation.base.core.calendar import working_days_from
from evaluation.base.roster.seats.terms import counted_in
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Attendance, Record
from evaluation.work.duty.states import THERE, ActivityState, RecordState
from evaluation.work.station.concerns.sums import SUMS, of_year
from evaluation.work.station.models import Equipment, Station, StationYear
from evaluation.work.station.queries import RuleBook, deadline_in
from evaluation.work.station.ratings.reception_days import reception_days
from evaluation.work.station.ratings.stars import Line, Share, points_of, scheme, stars_of, total_of
from evaluation.work.station.states import WAITING

DEEDS = {  # line → the kinds of duty records that count for it
    "training": (DutyKind.TRAINING, DutyKind.STUDY_NOTE),
    "visit_voters": (DutyKind.VISIT_VOTERS,),
    "inspection": (DutyKind.INSPECTION, DutyKind.RESEARCH, DutyKind.LAW_CHECK),
    "report_to_voters": (DutyKind.REPORT_TO_VOTERS,),
}
Shares = dict[str, Share]
Books = dict[int, RuleBook]  # station → its congress's rules


def shares_of(stations: Collection[Station], year: int) -> dict[int, Shares]:
    """Map station ID → line code → share achieved, with as many queries for one station as for many."""
    found: dict[int, Shares] = {one.pk: {"keeper": Share(int(one.keeper_id is not None), 1)} for one in stations}
    offices = {station.congress_id for station in stations}
    counted = reduce(or_, (counted_in(congress_id, year, "mandate") for congress_id in offices), Q(pk__in=[]))
    links = Station.deputies.through.objects.filter(counted, station__in=found)
    teams: dict[int, set[int]] = defaultdict(set)
    for station_id, mandate_id in links.values_list("station", "mandate"):
        teams[station_id].add(mandate_id)
    deeds = _deputies_who(found, year)
    by_congress = {pk: RuleBook(pk) for pk in {station.congress_id for station in stations}}
    books = {station.pk: by_congress[station.congress_id] for station in stations}
    days, heard = _days(books, year), _heard(books, year)
    for pk, shares in found.items():
        shares["assigned"] = Share(len(teams[pk]), len(teams[pk]))
        shares.update({line: Share(len(deeds[pk, line] & teams[pk]), len(teams[pk])) for line in DEEDS})
        shares.update(days[pk] | heard[pk])
        shares["heard"] = Share(heard[pk]["heard"].done, days[pk]["receptions"].done)
    return found


def _deputies_who(stations: Iterable[int], year: int) -> dict[tuple[int, str], set[int]]:
    """Map (station, line) to the deputies with a matching attendance or duty record in the year."""
    line_of: dict[str, str] = {kind: line for line, kinds in DEEDS.items() for kind in kinds}
    came = Attendance.objects.filter(
        activity__begins_at__year=year,
        activity__state=ActivityState.HELD,
        presence__in=THERE,
        activity__kind__in=line_of,
        mandate__stations__in=stations,
    ).values_list("mandate__stations", "activity__kind", "mandate")
    did = Record.objects.filter(
        day__year=year, state=RecordState.VERIFIED, kind__in=line_of, mandate__stations__in=stations
    ).values_list("mandate__stations", "kind", "mandate")
    found: dict[tuple[int, str], set[int]] = defaultdict(set)
    for station, kind, mandate in came.order_by().union(did.order_by()).order_by():
        found[station, line_of[kind]].add(mandate)
    return found


def _days(books: Books, year: int) -> dict[int, Shares]:
    """Shares of the year's past receptions that were held, recorded and announced on time."""
    sums: dict[int, Counter[str]] = defaultdict(Counter)
    for station, days in reception_days(books, year, Q(activity__ends_at__lt=timezone.now())).items():
        for each in days:
            last = working_days_from(each.day, -books[station].on(each.day).announce_days)
            sums[station].update(
                planned=1,
                held=int(each.state == ActivityState.HELD),
                on_rota=int(each.is_on_rota),
                recorded=int(each.state != ActivityState.PLANNED),
                announced=int(bool(each.announced_on and each.announced_on <= last)),
            )
    return {
        pk: {
            "receptions": Share(sums[pk]["held"], sums[pk]["planned"]),
            "recorded": Share(sums[pk]["recorded"], sums[pk]["planned"]),
            "announced": Share(sums[pk]["announced"], sums[pk]["on_rota"]),
        }
        for pk in books
    }


def _heard(books: Books, year: int) -> dict[int, Shares]:
    """Shares for the year's concerns. Both overdue concerns and late replies count as late."""
    today = timezone.localdate()
    rows = StationYear.objects.filter(station__in=books, year=year).values("station", *SUMS)
    sums = {row["station"]: Counter(row) for row in rows}
    waiting = of_year(year).filter(station__in=sums, state__in=WAITING, was_late=False)
    clocks = waiting.values_list("station", "state", "clock_from", "takes_longer").annotate(Count("pk"))
    for station, state, start, takes_longer, count in clocks:
        if deadline_in(state, start, books[station].on(start), takes_longer=takes_longer).is_late(today):
            sums[station]["overdue"] += count
    return {
        pk: {
            "heard": Share((of := sums.get(pk, Counter()))["heard"], 0),
            "in_time": Share(of["in_time"], of["in_time"] + of["late"] + of["overdue"]),
            "solved": Share(of["solved"], of["handled"]),
            "suggestions": Share(of["taken_up"], 1),
        }
        for pk in books
    }


@dataclass(frozen=True, slots=True)
class Rating:
    """A station's rating for the year to date."""

    station: Station
    shares: Shares
    equipment: tuple[str, ...]

    @property
    def total(self) -> float:
        return total_of(self.shares, self.equipment)

    @property
    def stars(self) -> int:
        return stars_of(self.total)

    @property
    def headings(self) -> list[tuple[str, list[tuple[Line, float, Share | None]]]]:
        """The lines under each heading, with their points and the share achieved."""
        return [
            (
                title,
                [(line, points_of(line, self.shares, self.equipment), self.shares.get(line.code)) for line in lines],
            )
            for title, lines in scheme().headings
        ]


def rated(stations: Collection[Station], year: int) -> list[Rating]:
    equipment = dict(Equipment.objects.filter(station__in=stations, year=year).values_list("station", "lines"))
    shares = shares_of(stations, year)
    return [Rating(one, shares[one.pk], tuple(equipment.get(one.pk, ()))) for one in stations]
