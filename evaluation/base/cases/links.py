"""The one rule for cases that wait for another: when that one ends without an answer, each goes on by itself.

A merged suggestion waits for the one it joined, and a concern or a rectification item for the suggestion made of it.
Each kind receives `ended_unanswered`, so that `cases` depends on none of them.
"""

from typing import TYPE_CHECKING

from evaluation.base.cases.models import Case, Step
from evaluation.base.cases.signals import ended_unanswered
from evaluation.base.core.audit import log_event
from evaluation.base.core.recording import happened_at, in_person

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership


def release_waiting(ended: Case, by: Membership) -> None:
    """Call in the action that ends a case without an answer."""
    ended_unanswered.send(Case, ended=ended, by=by)


def log_release(case: Case, by: Membership, action: str, words: str = "") -> None:
    """Add the step to the released case's history and to the log, which also renews its to-dos."""
    Step.objects.create(case=case, by=by, action=action, words=words, at=happened_at(by))
    log_event(in_person(by), action, case)
