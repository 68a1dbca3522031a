"""The audit log: who did what, written in the action's transaction.

Each event is also sent as `event_logged`. `workflows` receives it to advance the yearly process, so views, commands
and the rehearsal all drive it the same way.
"""

from contextlib import contextmanager
from contextvars import ContextVar
from typing import TYPE_CHECKING

from evaluation.base.core.models import AuditEvent
from evaluation.base.core.recording import logged_with
from evaluation.base.core.signals import event_logged

if TYPE_CHECKING:
    from collections.abc import Callable, Hashable, Iterator, Sequence

    from django.db.models import Model

    from evaluation.base.roster.models import Membership

_HeldEvents = dict[str, list[tuple["Membership", "Model"]]]  # action name → (actor, target) of each event
_held: ContextVar[_HeldEvents | None] = ContextVar("held_events", default=None)
_deferred: ContextVar[dict[Hashable, Callable[[], object]] | None] = ContextVar("left_to_the_end", default=None)


@contextmanager
def batched_events(*actions: str) -> Iterator[None]:
    """Send `event_logged` once for each of these actions, at the end of the block, with all the action's targets.

    The audit log is still written at once. The block must be one transaction that rolls back as a whole. It must not
    read to-dos, because they are not refreshed until it ends.
    """
    held: _HeldEvents = {action: [] for action in actions}
    token = _held.set(held)
    try:
        yield
    finally:
        _held.reset(token)
    for action, events in held.items():
        if events:
            _send_event_logged(events[-1][0], action, [target for _by, target in events])


@contextmanager
def deferring_work() -> Iterator[None]:
    """Mark a block of many actions in one transaction, and run the work deferred by `defer` when it ends."""
    left: dict[Hashable, Callable[[], object]] = {}
    token = _deferred.set(left)
    try:
        yield
    finally:
        _deferred.reset(token)
    for work in left.values():
        work()


def defer(key: Hashable, work: Callable[[], object]) -> bool:
    """Defer `work` to the end of the `deferring_work` block, once for each key.

    Outside such a block, defer nothing and return False.
    """
    if (left := _deferred.get()) is not None:
        left[key] = work
    return left is not None


def log_event(by: Membership, action: str, target: Model, **facts: str | int | bool | None) -> None:
    """Log that `by` did `action` ("<stage>.<action>") to `target`. Keep secrets and long text out of `facts`."""
    log_events(by, action, [target], **facts)


def log_events(by: Membership, action: str, targets: Sequence[Model], **facts: str | int | bool | None) -> None:
    """Log one event per target; all must be of one model."""
    AuditEvent.objects.bulk_create(
        AuditEvent(
            congress_id=by.congress_id,
            user_id=by.user_id,
            role=by.role,
            action=action,
            target_type=target._meta.label_lower,  # noqa: SLF001 - Django documents it
            target_id=target.pk,
            facts={**facts, **logged_with(by)},
        )
        for target in targets
    )
    if (held := _held.get()) and action in held:
        held[action] += [(by, target) for target in targets]
    else:
        _send_event_logged(by, action, targets)


def _send_event_logged(by: Membership, action: str, targets: Sequence[Model]) -> None:
    event_logged.send(AuditEvent, by=by, action=action, targets=targets)
