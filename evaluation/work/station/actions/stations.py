"""Setting up stations with their liaison officer, deputies and rules."""

from collections.abc import Collection
from dataclasses import asdict
from typing import TypedDict, Unpack

from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.seats.holding import not_ended
from evaluation.work.station.errors import NameTaken
from evaluation.work.station.models import Equipment, LocalRules, Station
from evaluation.work.station.rules import Rules
from evaluation.work.station.transitions import ADD, EDIT, EQUIP, SET_RULES


class Facts(TypedDict):
    name: str
    address: str
    phone: str
    hours: str
    keeper: Membership | None
    deputies: Collection[Mandate]


@action(ADD)
def add_station(*, congress: Congress, by: Membership, **facts: Unpack[Facts]) -> Logged[Station]:
    station = _save(Station(congress=congress), facts)
    return Logged(station, {"name": station.name}, station)


@action(EDIT)
def edit_station(*, station: Station, by: Membership, **facts: Unpack[Facts]) -> Logged[Station]:
    """Edit a station. Reception days already scheduled keep their deputies."""
    return Logged(_save(station, facts))


@action(SET_RULES)
def set_rules(*, congress: Congress, by: Membership, rules: Rules) -> Logged[LocalRules]:
    """Apply new rules from today. Running deadlines keep the earlier rules."""
    saved = LocalRules.objects.create(congress=congress, since=timezone.localdate(), data=asdict(rules), by=by)
    return Logged(saved, {}, saved)


@action(EQUIP)
def declare_equipment(*, station: Station, by: Membership, year: int, lines: Collection[str]) -> Logged[Equipment]:
    """Save the station's annual declaration of facilities, which cannot be derived from other data."""
    saved, _new = Equipment.objects.update_or_create(
        station=station, year=year, defaults={"lines": sorted(lines), "by": by}
    )
    return Logged(saved, {"year": year})


def _save(station: Station, facts: Facts) -> Station:
    if station.congress.stations.filter(name=facts["name"]).exclude(pk=station.pk).exists():
        raise NameTaken(name=facts["name"])
    for name in ("name", "address", "phone", "hours", "keeper"):
        setattr(station, name, facts[name])
    station.save()
    station.deputies.set([*facts["deputies"], *station.deputies.exclude(not_ended())])  # for the figures of past years
    return station
