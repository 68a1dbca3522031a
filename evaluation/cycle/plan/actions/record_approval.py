"""The approval of a draft by the body that its rules name."""

from datetime import date

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.recording import check_event_day
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.errors import NotApproved, NotDecidedYet
from evaluation.cycle.plan.models import Approval, Plan
from evaluation.cycle.plan.queries import draft_fingerprint, lacks_approval
from evaluation.cycle.plan.transitions import RECORD_APPROVAL


@action(RECORD_APPROVAL)
def record_approval(
    *, plan: Plan, body: str, decided_on: date, by: Membership, number: int | None = None, seen: str | None = None
) -> Logged[Approval]:
    """Write down which meeting approved the draft, and when. A draft that changes afterwards needs another approval.

    `seen`: the `draft_fingerprint` of the draft that the page showed; None where nobody looked at one.
    Raises ChangedMeanwhile, NotDecidedYet.
    """
    draft = draft_fingerprint(plan)
    if seen is not None and seen != draft:
        raise ChangedMeanwhile
    check_event_day(decided_on, ahead=NotDecidedYet)
    facts = {"body": clean_text(body, 120), "number": number, "decided_on": decided_on}
    approval = Approval.objects.create(plan=plan, draft=draft, recorded_by=by, **facts)
    return Logged(approval, {"meeting": approval.meeting, "decided_on": decided_on.isoformat()})


def check_approved(plan: Plan) -> None:
    """Raise NotApproved while the draft lacks an approval that its rules ask for."""
    if lacks_approval(plan):
        raise NotApproved
