"""Maps each kind of job to its runner, the function that does the work."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from workflows.jobs.work import Work

Ending = Callable[[], object]
URGENT, BULK, OUTGOING = "jobs", "bulk", "outgoing"  # the queues


class Style(Enum):
    """How a job uses transactions."""

    # the work and its state change share one transaction
    SHORT = "short"
    # runs outside a transaction (documents, imports); the callback it returns runs in the final transaction,
    # and if that raises Overtaken, the job begins again
    LONG = "long"
    # sends something: never repeated after a crash
    EXTERNAL = "outside"


@dataclass(frozen=True)
class Runner:
    kind: str
    function: Callable[[Work], Ending | None]
    style: Style = Style.SHORT
    attempts: int = 5
    queue: str = URGENT
    on_any_date: bool = False


_runners: dict[str, Runner] = {}


def runner(
    kind: str, *, style: Style = Style.SHORT, attempts: int = 5, bulk: bool = False, on_any_date: bool = False
) -> Callable[[Callable[[Work], Ending | None]], Callable[[Work], Ending | None]]:
    """Register the function that runs jobs of this kind. Raises ValueError for a duplicate.

    `bulk`: use the bulk queue, so that slow or numerous jobs do not delay those a user is waiting for.
    `on_any_date`: a job of no congress runs even while the date is in doubt, since a wrong date does it no harm.
    """
    queue = OUTGOING if style is Style.EXTERNAL else BULK if bulk else URGENT

    def register(function: Callable[[Work], Ending | None]) -> Callable[[Work], Ending | None]:
        registered = _runners.get(kind)
        if registered is not None and registered.function.__qualname__ != function.__qualname__:
            message = f"two runners for {kind}"
            raise ValueError(message)
        _runners[kind] = Runner(kind, function, style, attempts, queue, on_any_date)
        return function

    return register


def find(kind: str) -> Runner | None:
    """Return the runner registered for this kind, or None."""
    return _runners.get(kind)


def kinds(queue: str) -> list[str]:
    """Return the kinds of job that use this queue."""
    return sorted(registered.kind for registered in _runners.values() if registered.queue == queue)


def kinds_on_any_date() -> list[str]:
    return sorted(registered.kind for registered in _runners.values() if registered.on_any_date)
