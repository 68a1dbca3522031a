"""The office's ruling on a voter's word that an item is not resolved."""

from django.utils import timezone

from documents.statements.problems import item_reopened
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.rectification.actions.items import reopen_item, return_item
from evaluation.cycle.rectification.errors import NotSignedOff
from evaluation.cycle.rectification.models import Dispute
from evaluation.cycle.rectification.states import DONE, ItemState
from evaluation.cycle.rectification.transitions import ACCEPT_DISPUTE, REOPEN, RETURN, TAKE_BACK_RULING, UPHOLD

LONGEST_NOTE = 300
_WHY_RETURNED = "群众反映问题还没有解决，经核实须继续整改"


@action(ACCEPT_DISPUTE)
def accept_dispute(
    *, dispute: Dispute, reason: str, by: Membership, passed_on: str = "", send_back: bool = False
) -> Logged[Dispute]:
    """Work goes on: an item that was signed off is reopened. `passed_on` is all that the deputy reads.

    send_back  an item that awaits its sign-off is returned
    Raises ReasonMissing, ClosedAtSealing, NotNow.
    """
    item = dispute.item
    _rule(dispute, reason, passed_on)
    if item.state in DONE:
        reopen_item(item=item, reason=item_reopened(disputed=True), by=by)
        dispute.reopening = item.steps.filter(action=REOPEN.name).last()
    elif send_back and item.state == ItemState.HANDED_IN:
        return_item(item=item, remarks=_WHY_RETURNED, by=by)
        dispute.reopening = item.steps.filter(action=RETURN.name).last()
    dispute.save(update_fields=["reopening"])
    return Logged(dispute, about=item)


@action(UPHOLD)
def uphold_item(
    *, dispute: Dispute, reason: str, by: Membership, passed_on: str = "", signing_off: bool = False
) -> Logged[Dispute]:
    """The item stays closed, for a reason that the voter reads. Raises ReasonMissing, NotSignedOff.

    signing_off  the item awaits its sign-off, which the caller gives in the same transaction
    """
    if dispute.item.state not in ({ItemState.HANDED_IN} if signing_off else DONE):
        raise NotSignedOff
    _rule(dispute, reason, passed_on)
    return Logged(dispute, about=dispute.item)


def _rule(dispute: Dispute, reason: str, passed_on: str) -> None:
    dispute.reason = given_reason(reason)
    dispute.passed_on = without_numbers(clean_text(passed_on, LONGEST_NOTE))
    dispute.ruled_on = timezone.localdate()
    dispute.save(update_fields=["reason", "passed_on", "ruled_on"])


@action(TAKE_BACK_RULING)
def take_back_ruling(*, dispute: Dispute, by: Membership) -> Logged[Dispute]:
    """It awaits a ruling again. An item that it reopened or returned is as before, unless work has gone on."""
    item, reopening = dispute.item, dispute.reopening
    dispute.reason, dispute.passed_on, dispute.ruled_on, dispute.reopening = "", "", None, None
    dispute.save()
    if reopening and reopening == item.steps.last():
        reopening.delete()
        item.state = ItemState.HANDED_IN if reopening.action == RETURN.name else ItemState.CLOSED
        item.save(update_fields=["state"])
    return Logged(dispute, about=item)
