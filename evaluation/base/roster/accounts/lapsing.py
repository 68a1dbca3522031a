"""Roles that rest on a seat. A deputy leads a group, or sits on the presidium, only while the mandate lasts.

Whoever holds such a role without ever having been a deputy keeps it until it is ended.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import date, datetime
from functools import cache, lru_cache

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from evaluation.base.core.audit import log_event
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.hooks import READ_WITH_ROLES
from evaluation.base.roster.models import Deputy, Mandate, Membership, Term
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import GroupRole, Role

WITH_A_SEAT = (Role.GROUP_LEADER, Role.PRESIDIUM)
ENDED = "roster.end_role"


def lapsed() -> Q:
    """Selects the roles of deputies who lost their seat, or were re-elected and no longer lead that group."""
    return _lapsed_on(timezone.localdate())


@lru_cache(maxsize=1)  # the query, never its answer: it is slow to build
def _lapsed_on(day: date) -> Q:
    mandates = Mandate.objects.filter(deputy__memberships__user=OuterRef("user"), deputy__congress=OuterRef("congress"))
    running, of_group = mandates.filter(not_ended(day)), Q(group=OuterRef("group"))
    has_led = Exists(mandates.filter(of_group, group_role=GroupRole.LEADER))
    leads = Exists(running.filter(of_group, group_role__in=(GroupRole.LEADER, GroupRole.DEPUTY_LEADER)))
    unseated, replaced = Q(Exists(mandates), ~Exists(running)), Q(has_led, ~leads, role=Role.GROUP_LEADER)
    return Q(role__in=WITH_A_SEAT) & (unseated | replaced)


def in_force() -> QuerySet[Membership]:
    """The roles in which somebody may act now."""
    return Membership.objects.filter(~lapsed(), ended_at=None)


def lapsed_among(roles: Iterable[Membership | None]) -> set[int]:
    """The keys of those that have lapsed without being ended; no query unless one of them rests on a seat."""
    keys = {role.pk for role in roles if role and role.role in WITH_A_SEAT and role.ended_at is None}
    return set(Membership.objects.filter(lapsed(), pk__in=keys).values_list("pk", flat=True)) if keys else set()


def roles_in_force(user_id: int) -> list[Membership]:
    """`in_force` for one person. Every request asks, and most people hold no role that could lapse."""
    roles = _roles_with(*READ_WITH_ROLES).filter(user=user_id)
    gone = lapsed_among(roles)
    return [role for role in roles if role.pk not in gone]


@cache  # the query, never its answer: it is slow to build
def _roles_with(*annotations: str) -> QuerySet[Membership]:
    roles = Membership.objects.filter(ended_at=None).select_related("congress", "group", "user", "deputy")
    return roles.annotate(**{name: READ_WITH_ROLES[name] for name in annotations})


def end_lapsed_roles(mandate: Mandate, by: Membership) -> None:
    """End what rested on this mandate, so that its open work goes to the office."""
    holders = Membership.objects.filter(deputy=mandate.deputy_id).values("user")
    roles = Membership.objects.filter(lapsed(), congress=by.congress_id, user__in=holders)
    _end(roles, by, mandate=mandate.pk)


def restore_roles(mandate: Mandate, by: Membership) -> None:
    """Undo `end_lapsed_roles`."""
    holders = Membership.objects.filter(deputy=mandate.deputy_id).values("user")
    _restore(Membership.objects.filter(congress=by.congress_id, user__in=holders), by, mandate=mandate.pk)


def restore_roles_of_term(term: Term, by: Membership) -> None:
    """The term lasts longer than was said. Its deputies get back the roles that were ended all at once with it."""
    closed_at = last_event_at(term, "roster.close_term")
    if closed_at is None:
        return
    singly = AuditEvent.objects.filter(congress=term.congress_id, action=ENDED, at__gte=closed_at).values("target_id")
    holders = Membership.objects.filter(deputy__in=term.mandates.filter(not_ended()).values("deputy")).values("user")
    roles = Membership.objects.filter(
        ~lapsed(),
        congress=term.congress_id,
        role__in=(Role.DEPUTY, *WITH_A_SEAT),
        ended_at__gte=closed_at,
        user__in=holders,
        user__is_active=True,
    )
    for role in list(roles.exclude(pk__in=singly)):
        _give_back(role, by)


def end_roles_of(deputies: QuerySet[Deputy], by: Membership) -> None:
    """These people were never deputies."""
    _end(Membership.objects.filter(deputy__in=deputies, role__in=(Role.DEPUTY, *WITH_A_SEAT)), by)


def last_event_at(term: Term, action: str) -> datetime | None:
    events = AuditEvent.objects.filter(congress=term.congress_id, action=action, target_id=term.pk)
    return events.order_by("pk").values_list("at", flat=True).last()


@contextmanager
def following_leaders(congress_id: int, by: Membership) -> Iterator[None]:
    """Around a change of the roster: whoever it takes the lead of a group from loses the leader's role for it."""
    before = _leads(congress_id)
    yield
    for deputy_id, group_id in before - _leads(congress_id):
        _end(_roles_of_leader(deputy_id, group_id), by, replaced_in=group_id)


@contextmanager
def restoring_leaders(congress_id: int, by: Membership, changed_at: datetime) -> Iterator[None]:
    """Around the undoing of such a change: the leaders' roles are again those from before it."""
    before = _leads(congress_id)
    yield
    after = _leads(congress_id)
    for deputy_id, group_id in after - before:
        _restore(_roles_of_leader(deputy_id, group_id), by, replaced_in=group_id)
    for deputy_id, group_id in before - after:
        _end(_roles_of_leader(deputy_id, group_id).filter(since__gte=changed_at), by)


def _leads(congress_id: int) -> set[tuple[int, int]]:
    """(deputy, group)."""
    running = Mandate.objects.filter(not_ended(), deputy__congress=congress_id).exclude(group=None)
    return set(running.filter(group_role=GroupRole.LEADER).values_list("deputy", "group"))


def _roles_of_leader(deputy_id: int, group_id: int) -> QuerySet[Membership]:
    holders = Membership.objects.filter(deputy=deputy_id).values("user")
    return Membership.objects.filter(user__in=holders, role=Role.GROUP_LEADER, group=group_id)


def _restore(roles: QuerySet[Membership], by: Membership, **reason: int) -> None:
    """Those that were last ended for this reason, unless the role was given again meanwhile."""
    for role in list(roles.exclude(ended_at=None)):
        ending = (
            AuditEvent.objects.filter(congress=by.congress_id, action=ENDED, target_id=role.pk).order_by("pk").last()
        )
        if ending and reason.items() <= ending.facts.items():
            _give_back(role, by)


def _give_back(role: Membership, by: Membership) -> None:
    same = Membership.objects.filter(user=role.user_id, congress=by.congress_id, role=role.role, group=role.group)
    if role == same.last() and not same.filter(ended_at=None).exists():
        role.ended_at = None
        role.save(update_fields=["ended_at"])
        log_event(by, "roster.grant_role", role, role=role.role, user=role.user_id)


def _end(roles: QuerySet[Membership], by: Membership, **reason: int) -> None:
    for role in list(roles.filter(ended_at=None)):
        role.ended_at = timezone.now()
        role.save(update_fields=["ended_at"])
        log_event(by, ENDED, role, role=role.role, user=role.user_id, **reason)
