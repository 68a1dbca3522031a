"""The days on which a station received voters: those of its rota, and those that attendance lists and ledgers show."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import DateField, Exists, F, OuterRef, Q, QuerySet, TextField, Value
from django.db.models.functions import Cast, Concat, TruncDate

from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Attendance, Record
from evaluation.work.duty.states import THERE, ActivityState, RecordState
from evaluation.work.station.models import Reception, Station

_ELSEWHERE = "elsewhere"  # in place of an activity's state


@dataclass(frozen=True, slots=True)
class ReceptionDay:
    """`is_on_rota` is false where only the deputies' records show it: whether it was announced is then unknown."""

    day: date
    state: str
    announced_on: date | None = None
    is_on_rota: bool = True


def reception_days(stations: Iterable[int], year: int, which: Q | None = None) -> dict[int, list[ReceptionDay]]:
    """Station ID → its days, in one query. `which` selects among the receptions of the rota."""
    ids = stations if isinstance(stations, QuerySet) else list(stations)
    rota = Reception.objects.filter(which or Q(), station__in=ids, activity__begins_at__year=year).order_by()
    came = Attendance.objects.filter(
        activity__kind=DutyKind.STATION_DUTY,
        activity__state=ActivityState.HELD,
        activity__reception=None,
        activity__begins_at__year=year,
        presence__in=THERE,
    )
    did = Record.objects.filter(kind=DutyKind.STATION_DUTY, state=RecordState.VERIFIED, day__year=year)
    own = rota.values_list("station", TruncDate("activity__begins_at"), "activity__state", "announced_on", "pk")
    rows = own.union(
        _at_stations(came, ids, TruncDate("activity__begins_at"), Concat("activity__title", "activity__place")),
        _at_stations(did, ids, F("day"), F("title")),
    ).order_by()
    days: dict[int, list[ReceptionDay]] = defaultdict(list)
    shown = {(station, day) for station, day, state, *_rest in rows if state == _ELSEWHERE}
    for station, day, state, announced_on, _pk in rows:
        if state != _ELSEWHERE:
            days[station].append(
                ReceptionDay(day, ActivityState.HELD if (station, day) in shown else state, announced_on)
            )
    for station, day in shown - {(pk, each.day) for pk, own in days.items() for each in own}:
        days[station].append(ReceptionDay(day, ActivityState.HELD, is_on_rota=False))
    return days


def _at_stations(duties: QuerySet[Any], stations: Iterable[int], day: Any, text: Any) -> QuerySet[Any, Any]:
    """A deputy was at the station of theirs that the text names. If it names none, at the only one that they have."""
    rows = duties.annotate(at=F("mandate__stations"), said=Cast(text, TextField())).filter(at__in=stations)
    named = Station.objects.filter(congress=OuterRef("mandate__deputy__congress"))
    named = named.alias(text=Cast(OuterRef("said"), TextField())).filter(text__contains=F("name"))
    others = Station.deputies.through.objects.filter(mandate=OuterRef("mandate")).exclude(station=OuterRef("at"))
    known: QuerySet[Any] = rows.filter(Exists(named.filter(pk=OuterRef("at"))) | ~Exists(named) & ~Exists(others))
    return known.order_by().values_list("at", day, Value(_ELSEWHERE), Cast(Value(None), DateField()), Value(0))
