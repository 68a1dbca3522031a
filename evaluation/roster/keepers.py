"""Who may take the data of the whole installation away in a backup."""

from collections.abc import Iterable

from evaluation.roster.models import Congress, Membership
from evaluation.roster.states import Role


def backup_keeper(memberships: Iterable[Membership]) -> Membership | None:
    """That of a person's roles which administers the congress above all others.

    A backup holds every congress. Where several have no superior, none of their administrators may make one.
    """
    for by in memberships:
        if by.role == Role.ADMINISTRATOR and by.congress.parent_id is None:
            return None if Congress.objects.filter(parent=None).exclude(pk=by.congress_id).exists() else by
    return None
