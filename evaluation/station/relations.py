"""Permission relations for stations and concerns. Each returns a Q matching the rows related to a member."""

from django.db.models import Q, QuerySet

from evaluation.core.transitions import NOBODY, Relation
from evaluation.roster.models import Membership
from evaluation.roster.relations import while_in_office
from evaluation.roster.states import Role
from evaluation.station.models import Station


def own_stations(by: Membership) -> QuerySet[Station]:
    """Stations where the member is the liaison officer or an assigned deputy."""
    if by.role == Role.KEEPER:
        return Station.objects.filter(keeper=by)
    if by.role == Role.DEPUTY and by.deputy_id:
        return Station.objects.filter(deputies__deputy=by.deputy_id)
    return Station.objects.none()


def at_station(*roles: Role, field: str = "station") -> Relation:
    """Match all rows for the office, and their own stations' rows for `roles`. `field` is the station lookup."""

    def relation(by: Membership) -> Q:
        if by.role in {Role.ORGANISER, Role.SYSTEM}:
            return Q(congress=by.congress_id)
        return Q(**{f"{field}__in": own_stations(by).values("pk")}) if by.role in roles else NOBODY

    return relation


def assigned_deputy(by: Membership) -> Q:
    """Match the concerns of a deputy's stations, while the deputy has a mandate."""
    return at_station(Role.DEPUTY)(by) & while_in_office(by) if by.role == Role.DEPUTY else NOBODY


def handler(by: Membership) -> Q:
    """Match concerns the member can answer: their station's, or those forwarded to their unit."""
    if by.role == Role.DEPARTMENT:
        return Q(department=by.department_id or 0)
    return at_station(Role.KEEPER, Role.DEPUTY)(by)
