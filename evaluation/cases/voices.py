"""Voter feedback on cases that voters raised. Other apps register providers, so `cases` does not depend on them."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from evaluation.cases.models import Case


class Voice(NamedTuple):
    is_solved: bool
    words: str = ""


Listener = Callable[[Case], Iterable[Voice]]
_listeners: list[Listener] = []


def register_voices(listener: Listener) -> Listener:
    """Register a function that returns the current voter feedback for a case."""
    if listener not in _listeners:
        _listeners.append(listener)
    return listener


def voices(case: Case) -> list[Voice]:
    return [voice for listener in _listeners for voice in listener(case)]
