"""A name that the first release documented. Who may do what stands in `transitions.py`."""

from evaluation.result.models import Result
from evaluation.result.transitions import FEED_BACK
from evaluation.roster.models import Membership


def permit_informer(by: Membership, act: str, result: Result) -> None:  # noqa: ARG001 - one rule for every action now
    """Raises a Refusal unless `by` is who gives this result to its deputy."""
    FEED_BACK.permit(by, result)
