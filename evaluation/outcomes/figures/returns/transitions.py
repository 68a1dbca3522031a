"""Who stores a return. The lower congress is the row that is locked, so two returns of it come one after the other."""

from django.db.models import Q

from evaluation.base.core.transitions import NOBODY, Condition, Transition
from evaluation.base.core.undoing.way_back import REPEAT, Correction
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.outcomes.figures.returns.errors import NobodyAbove, ReturnReplaced
from evaluation.outcomes.figures.returns.models import OfficeReturn, ReturnWay


def _receiver_or_releaser(by: Membership) -> Q:
    if by.role not in {Role.ORGANISER, Role.SYSTEM}:
        return NOBODY
    return Q(congress=by.congress_id) | Q(sender=by.congress_id, way=ReturnWay.RELEASED)


STORE_RETURN = Transition(
    "figures.store_return",
    rows=Congress.objects.filter(withdrawn_at=None).all,
    who=staff(Role.ORGANISER, congress="parent"),
    back=Correction("figures.withdraw_return"),
)
RELEASE_RETURN = Transition(
    "figures.release_return",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    needs=[Condition(Q(parent__isnull=False), NobodyAbove)],
    back=Correction("figures.withdraw_return"),
)
WITHDRAW_RETURN = Transition(
    "figures.withdraw_return",
    rows=OfficeReturn.objects.select_related("sender").all,
    who=_receiver_or_releaser,
    needs=[Condition(Q(replaced_at=None), ReturnReplaced)],
    locks=["sender"],
    back=Correction(STORE_RETURN.name),
)
SET_RETURNS_DUE = Transition(
    "figures.set_returns_due", rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"), back=REPEAT
)
CONFIRM_DEPUTIES = Transition(
    "figures.confirm_deputies", rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"), back=REPEAT
)
