"""An item that was carried over goes back to the year that it came from."""

from collections.abc import Sequence

from evaluation.base.cases.models import Step
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.todos import refresh
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification import transitions
from evaluation.cycle.rectification.actions.mistakes import discard
from evaluation.cycle.rectification.models import Item


@action(transitions.TAKE_BACK_CARRY_OVER)
def take_back_carry_over(*, item: Item, reason: str, by: Membership) -> Logged[Item]:
    """`item`: the one in the later year. It goes, and what was entered on it moves to the earlier one.

    Raises ReasonMissing.
    """
    why, about, earlier = given_reason(reason), item.assessment, Item.objects.get(went_to=item)
    earlier.steps.filter(action=transitions.CARRY_OVER.name).delete()
    if item.steps.filter(action=transitions.PLAN.name).exists():
        earlier.measure, earlier.responsible, earlier.due_on = item.measure, item.responsible, item.due_on
    Step.objects.filter(case=item).update(case=earlier)
    item.evidence.update(item=earlier)
    item.disputes.update(item=earlier)
    earlier.state, earlier.lock_version = transitions.state_by_steps(earlier), earlier.lock_version + 1
    earlier.save()
    discard(item)
    refresh(Assessment, [earlier.assessment_id])
    return Logged(earlier, {"item": earlier.pk, "reason": why}, about)


def taken_back_from(assessments: Sequence[Assessment]) -> set[int]:
    """The items that are not carried over to these again when their year's process starts anew."""
    events = AuditEvent.objects.filter(
        action=transitions.TAKE_BACK_CARRY_OVER.name,
        target_type="plan.assessment",
        target_id__in=[about.pk for about in assessments],
    )
    return {event.facts["item"] for event in events}
