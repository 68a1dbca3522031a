"""Whether a deputy speaks at the meeting or reports in writing."""

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.common import reason_given
from evaluation.cycle.plan.errors import UnknownDelivery
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.plan.transitions import SET_DELIVERY


@action(SET_DELIVERY)
def set_delivery(*, assessment: Assessment, delivery: str, reason: str | None, by: Membership) -> Logged[Assessment]:
    """口头述职 or 书面述职, in a draft or a running plan. `reason` None: none was asked for.

    Raises UnknownDelivery, ReasonMissing.
    """
    if delivery not in Delivery.values:
        raise UnknownDelivery
    before = assessment.delivery
    assessment.delivery, assessment.delivery_reason = delivery, "" if reason is None else reason_given(reason)
    assessment.save(update_fields=["delivery", "delivery_reason"])
    return Logged(assessment, {"plan": assessment.plan_id, "before": before, "after": delivery})
