"""Permission relations for stations and concerns. Each returns a Q matching the rows related to a member."""

from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from evaluation.base.cases.taking_back import latest_step
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.transitions import NOBODY, Relation
from evaluation.base.roster.models import Deputy, Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.seats.holding import seated
from evaluation.base.roster.states import Role
from evaluation.work.station.concerns.naming import OF_DEPUTY, OF_STAFF, pattern_of, titles_of_deputy
from evaluation.work.station.models import Station


@once_per_page
def own_stations(by: Membership) -> QuerySet[Station]:
    """Stations where the member is the liaison officer or an assigned deputy who holds a seat today."""
    if by.role == Role.KEEPER:
        return Station.objects.filter(keeper=by)
    if by.role == Role.DEPUTY and by.deputy_id:
        held = Mandate.objects.filter(seated(), deputy=by.deputy_id)
        return Station.objects.filter(
            pk__in=Station.deputies.through.objects.filter(mandate__in=held).values("station")
        )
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
    return at_station(Role.DEPUTY)(by) if by.role == Role.DEPUTY else NOBODY


def handler(by: Membership) -> Q:
    """Match concerns the member can answer: their station's, or those forwarded to their unit."""
    if by.role == Role.DEPARTMENT:
        return Q(department=by.department_id or 0)
    return at_station(Role.KEEPER, Role.DEPUTY)(by)


def step_taker(by: Membership) -> Q:
    """Whoever made the latest step, and the office for its own and the liaison officer's.

    The office also takes back a voter's “resolved”, which gains it nothing, but never their “not resolved”.
    """
    if by.role == Role.ORGANISER:
        return handler(by) & latest_step(
            Q(by__role__in=[Role.ORGANISER, Role.KEEPER]) | Q(action="station.confirm_solved")
        )
    is_handler = by.role in {Role.KEEPER, Role.DEPUTY, Role.DEPARTMENT}
    return handler(by) & latest_step(by=by.pk) if is_handler else NOBODY


def named(by: Membership) -> Q:
    """Match concerns whose text names the member: as a deputy, whatever their role now, or as staff.

    An organiser is matched only while a colleague who is not named can take over.
    """
    if by.role not in {Role.DEPUTY, Role.KEEPER, Role.ORGANISER}:
        return NOBODY
    patterns = [pattern_of(deputy.name, titles_of_deputy(deputy.employer_title)) for deputy in _selves(by)]
    as_deputy = Q(text__regex="|".join(patterns)) if patterns else NOBODY
    if by.role == Role.DEPUTY or not by.user.name:
        return as_deputy
    as_staff = Q(text__regex=pattern_of(by.user.name, OF_STAFF))
    if by.role == Role.KEEPER:
        return as_deputy | as_staff
    each = [Q(text__regex=pattern_of(name, OF_STAFF + OF_DEPUTY)) if name else NOBODY for name in _colleagues(by)]
    return as_deputy | (as_staff & ~Q(*each)) if each else as_deputy


@once_per_page
def _colleagues(by: Membership) -> list[str]:
    return list(organisers(by.congress_id).exclude(user=by.user_id).values_list("user__name", flat=True))


@once_per_page
def _selves(by: Membership) -> list[Deputy]:
    if by.role == Role.DEPUTY:
        return [by.deputy] if by.deputy else []
    return list(Deputy.objects.filter(pk__in=deputies_behind(by.user)))


def organisers(congress_id: int) -> QuerySet[Membership]:
    return Membership.objects.filter(congress=congress_id, role=Role.ORGANISER, ended_at=None, user__is_active=True)


def kept_from(by: Membership) -> Q:
    """Match concerns that name the member, and letters to another deputy. A deputy does get a letter to themselves."""
    if by.role != Role.DEPUTY:
        return named(by)
    to_another = Mandate.objects.filter(pk=OuterRef("addressed_to")).exclude(deputy=by.deputy_id or 0)
    return (Q(addressed_to=None) & named(by)) | Q(Exists(to_another))


def seated_on_the_day() -> Q:
    """Match attendances of deputies who hold their seat on the day of the activity."""
    day: Any = F("activity__begins_at__date")
    return seated(day, "mandate")
