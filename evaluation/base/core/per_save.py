"""What the rows of one save read in common, such as who stands aside. Outside `sharing_reads`, nothing is kept."""

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any, cast

_answers: ContextVar[dict[Hashable, Any] | None] = ContextVar("shared_reads", default=None)


@contextmanager
def sharing_reads() -> Iterator[None]:
    """Answer each `once_per_save` query once in this block, which runs in the transaction of a save.

    Its actions must not change roles, seats, or who takes part in a plan.
    """
    outer = _answers.get()
    with _answers.set({} if outer is None else outer):
        yield


def once_per_save[A: Hashable, R](query: Callable[[A], R]) -> Callable[[A], R]:
    """Mark a one-argument query whose answer the rows share. Callers must not mutate it."""

    @wraps(query)
    def shared(about: A) -> R:
        answers = _answers.get()
        if answers is None:
            return query(about)
        if (query, about) not in answers:
            answers[query, about] = query(about)
        return cast("R", answers[query, about])

    return shared


def forget_reads() -> None:
    """Call this after changing something that a `once_per_save` query reads."""
    if answers := _answers.get():
        answers.clear()
