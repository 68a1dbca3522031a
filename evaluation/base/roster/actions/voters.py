from collections.abc import Collection

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.errors import NotAllowed
from evaluation.base.roster.models import DeputyGroup, Membership, VoterRep
from evaluation.base.roster.transitions import CHOOSE_VOTERS


@action(CHOOSE_VOTERS)
def choose_voters(*, group: DeputyGroup, chosen: Collection[VoterRep], by: Membership) -> Logged[int]:
    """Choose which voter representatives of a group take part; the others stay on the list for another year.

    Returns how many are chosen. Raises NotAllowed for somebody of another group.
    """
    if any(rep.group_id != group.pk for rep in chosen):
        raise NotAllowed(role=by.get_role_display())
    keys = {rep.pk for rep in chosen}
    pool = VoterRep.objects.filter(group=group)
    pool.filter(pk__in=keys, is_active=False).update(is_active=True)
    pool.filter(is_active=True).exclude(pk__in=keys).update(is_active=False)
    return Logged(len(keys), {"count": len(keys)})
