"""Problems that came with the office's list of earlier reports."""

from evaluation.core.transitions import Logged, action
from evaluation.rectification.transitions import SETTLE_EARLIER
from evaluation.roster.models import Membership, PriorReport


@action(SETTLE_EARLIER)
def settle_earlier_problem(*, report: PriorReport, by: Membership, is_settled: bool = True) -> Logged[None]:
    """Record that the work on an imported problem is done, or that it is not after all."""
    report.is_settled = is_settled
    report.save(update_fields=["is_settled"])
    return Logged(None, {"year": report.year, "done": is_settled}, report.mandate)
