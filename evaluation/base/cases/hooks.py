"""What cases ask of the apps that build on them."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from evaluation.base.cases.feedback import VoterFeedback
    from evaluation.base.cases.models import Case

# What the voters who raised this case now say about it.
VOTER_FEEDBACK: Registry[Callable[[Case], Iterable[VoterFeedback]]] = Registry()
