"""Builds something outside a transaction and writes it in a short one. SQLite has one writer, and ballots need it."""

from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar

from documents.rollback import atomic_with_files
from evaluation.base.core.errors import Overtaken

type Write[R = object] = Callable[[], R]

TRIES = 5

_afterwards: ContextVar[list[Callable[[], object]] | None] = ContextVar("afterwards", default=None)


def build_then_write(build: Callable[[], Write | None]) -> None:
    """Call `build`, then in a transaction the function that it returns. None means that there is nothing to write.

    Either may raise Overtaken, and both begin again. After the last try it is raised to the caller.
    """
    for _attempt in range(TRIES - 1):
        with suppress(Overtaken):
            return _write(build())
    return _write(build())


def _write(write: Write | None) -> None:
    if write is None:
        return
    left: list[Callable[[], object]] = []
    with _afterwards.set(left), atomic_with_files():
        write()
    for work in left:
        work()


def outside_the_write(work: Callable[[], object]) -> None:
    """Do `work`, which builds something, at once; or after the transaction, if `build_then_write` is writing."""
    if (left := _afterwards.get()) is None:
        work()
    else:
        left.append(work)
