"""Whether a deputy speaks at the meeting or reports in writing."""

from evaluation.core.transitions import Logged, action
from evaluation.plan.actions.common import reason_given
from evaluation.plan.errors import UnknownDelivery
from evaluation.plan.models import Assessment
from evaluation.plan.states import Delivery
from evaluation.plan.transitions import SET_DELIVERY
from evaluation.roster.models import Membership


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
