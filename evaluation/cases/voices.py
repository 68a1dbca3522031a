"""What voters say of a case that began with them. Whoever knows them registers a function; `cases` knows none."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from evaluation.cases.models import Case


class Voice(NamedTuple):
    is_solved: bool
    words: str = ""


Listener = Callable[[Case], Iterable[Voice]]
_listeners: list[Listener] = []


def register_voices(listener: Listener) -> Listener:
    """Register a function that says what the voters behind a case say now."""
    if listener not in _listeners:
        _listeners.append(listener)
    return listener


def voices(case: Case) -> list[Voice]:
    return [voice for listener in _listeners for voice in listener(case)]
