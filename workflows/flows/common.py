"""Helpers shared by flows."""

from collections.abc import Callable

from viewflow.workflow import Activation, lock

from workflows.scope import Scope, scope_of

# Viewflow takes no lock by default, so concurrent completions could create two joins and stall the process.
LOCK = lock.SelectForUpdateLock(nowait=False)


def asked(predicate: Callable[[Scope], bool]) -> Callable[[Activation], bool]:
    """Adapt a Scope predicate for a gateway."""

    def condition(activation: Activation) -> bool:
        return predicate(scope_of(activation))

    return condition


def has(step: str) -> Callable[[Activation], bool]:
    """For a gateway: whether the plan has the step of this name."""
    return asked(lambda scope: step in scope.steps)
