"""Problems that came with the office's list of earlier reports."""

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership, PriorReport
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.rectification.transitions import SETTLE_EARLIER


@action(SETTLE_EARLIER)
def settle_earlier_problem(
    *, report: PriorReport, by: Membership, is_settled: bool = True, is_dropped: bool = False
) -> Logged[None]:
    """Record that an imported problem is done or dropped, or that it is open after all."""
    report.is_settled, report.is_dropped = is_settled, is_settled and is_dropped
    report.save(update_fields=["is_settled", "is_dropped"])
    state = ItemState.ENDED if report.is_dropped else ItemState.CLOSED if is_settled else ItemState.OPEN
    return Logged(None, {"year": report.year, "state": state.value}, report.mandate)
