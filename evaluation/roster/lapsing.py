"""Roles that rest on a seat. A deputy leads a group, or sits on the presidium, only while the mandate lasts.

Whoever holds such a role without ever having been a deputy keeps it until it is ended.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from evaluation.core.audit import log_event
from evaluation.core.models import AuditEvent
from evaluation.roster.models import Mandate, Membership
from evaluation.roster.seats import not_ended
from evaluation.roster.states import GroupRole, Role

WITH_A_SEAT = (Role.GROUP_LEADER, Role.PRESIDIUM)
ENDED = "roster.end_role"


def lapsed() -> Q:
    """Selects the roles of deputies who lost their seat, or were re-elected and no longer lead that group."""
    mandates = Mandate.objects.filter(deputy__memberships__user=OuterRef("user"), deputy__congress=OuterRef("congress"))
    running, of_group = mandates.filter(not_ended()), Q(group=OuterRef("group"))
    has_led = Exists(mandates.filter(of_group, group_role=GroupRole.LEADER))
    leads = Exists(running.filter(of_group, group_role__in=(GroupRole.LEADER, GroupRole.DEPUTY_LEADER)))
    unseated, replaced = Q(Exists(mandates), ~Exists(running)), Q(has_led, ~leads, role=Role.GROUP_LEADER)
    return Q(role__in=WITH_A_SEAT) & (unseated | replaced)


def in_force() -> QuerySet[Membership]:
    """The roles in which somebody may act now."""
    return Membership.objects.filter(~lapsed(), ended_at=None)


READ_WITH_ROLES: dict[str, Exists] = {}  # what later modules need on every page, without a query of their own


def roles_in_force(user_id: int) -> list[Membership]:
    """`in_force` for one person. Every request asks, and most people hold no role that could lapse."""
    roles = Membership.objects.filter(user=user_id, ended_at=None).select_related("congress", "group", "user")
    roles = roles.select_related("deputy").annotate(**READ_WITH_ROLES)
    if any(role.role in WITH_A_SEAT for role in roles):
        return list(roles.exclude(lapsed()))
    return list(roles)


def end_lapsed_roles(mandate: Mandate, by: Membership) -> None:
    """End what rested on this mandate, so that its open work goes to the office."""
    holders = Membership.objects.filter(deputy=mandate.deputy_id).values("user")
    roles = Membership.objects.filter(lapsed(), congress=by.congress_id, user__in=holders)
    _end(roles, by, mandate=mandate.pk)


def restore_roles(mandate: Mandate, by: Membership) -> None:
    """Undo `end_lapsed_roles`."""
    holders = Membership.objects.filter(deputy=mandate.deputy_id).values("user")
    _restore(Membership.objects.filter(congress=by.congress_id, user__in=holders), by, mandate=mandate.pk)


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
        same = Membership.objects.filter(user=role.user_id, congress=by.congress_id, role=role.role, group=role.group)
        is_last = role == same.last() and not same.filter(ended_at=None).exists()
        if ending and reason.items() <= ending.facts.items() and is_last:
            role.ended_at = None
            role.save(update_fields=["ended_at"])
            log_event(by, "roster.grant_role", role, role=role.role, user=role.user_id)


def _end(roles: QuerySet[Membership], by: Membership, **reason: int) -> None:
    for role in list(roles.filter(ended_at=None)):
        role.ended_at = timezone.now()
        role.save(update_fields=["ended_at"])
        log_event(by, ENDED, role, role=role.role, user=role.user_id, **reason)
