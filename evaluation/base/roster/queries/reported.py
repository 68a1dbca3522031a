"""Who reads the results that came in a file: the office's list of earlier reports, or a lower office's return."""

from django.db.models import BooleanField, ExpressionWrapper, Q

from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import deputies_behind_within_query
from evaluation.base.roster.states import Role


def result_is_readable(reader: Membership) -> "ExpressionWrapper[Q]":
    """Return whether a reader may see a result that came in a file, for `annotate` or `filter` on rows with a mandate.

    The office, the presidium and the group's leader may. A file does not say whether the deputy was told, so nobody
    reads their own.
    """
    readable = Q(mandate__deputy__congress=reader.congress_id)
    if reader.role == Role.GROUP_LEADER and reader.group_id:
        readable &= Q(mandate__group=reader.group_id)
    elif reader.role not in {Role.ORGANISER, Role.PRESIDIUM, Role.SYSTEM}:
        readable &= Q(pk=None)
    return ExpressionWrapper(
        readable & ~Q(mandate__deputy__in=deputies_behind_within_query(reader.user)), BooleanField()
    )
