"""Voter feedback on cases that voters raised. Other apps register providers, so `cases` does not depend on them."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from evaluation.base.cases.models import Case


class VoterFeedback(NamedTuple):
    is_solved: bool
    words: str = ""
    is_recorded: bool = False  # the office entered it for the voter
    is_reissued: bool = False  # it came with a look-up code that the station had replaced


Listener = Callable[[Case], Iterable[VoterFeedback]]
_listeners: list[Listener] = []


def register_feedback(listener: Listener) -> Listener:
    """Register a function that returns the current voter feedback for a case."""
    if listener not in _listeners:
        _listeners.append(listener)
    return listener


def voter_feedback(case: Case) -> list[VoterFeedback]:
    return [feedback for listener in _listeners for feedback in listener(case)]
