"""Who may take the data of the whole installation away in a backup."""

from collections.abc import Iterable

from django.db.models import Count, QuerySet

from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Role


def backup_keeper(memberships: Iterable[Membership], *, at_this_computer: bool = False) -> Membership | None:
    """That of a person's roles in which they may save a backup.

    A backup holds every congress, so they must administer every one that has no superior. At the computer that holds
    the data one is enough: whoever sits there can copy the data folder anyway.
    """
    highest = [by for by in memberships if by.role == Role.ADMINISTRATOR and by.congress.parent_id is None]
    others = highest_congresses().exclude(pk__in=[by.congress_id for by in highest])
    return highest[0] if highest and (at_this_computer or not others.exists()) else None


def highest_congresses() -> QuerySet[Congress]:
    return Congress.objects.filter(parent=None)


def most_administered() -> int:
    """How many of the highest congresses one person administers at most."""
    roles = Membership.objects.filter(
        role=Role.ADMINISTRATOR, congress__parent=None, ended_at=None, user__is_active=True
    )
    people = roles.order_by().values("user").annotate(congresses=Count("congress", distinct=True))
    return max((person["congresses"] for person in people), default=0)
