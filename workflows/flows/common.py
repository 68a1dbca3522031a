"""Helpers shared by flows."""

from collections.abc import Callable

from viewflow.workflow import Activation, lock

from workflows.scope import Scope, scope_of

# Viewflow takes no lock by default, so concurrent completions could create two joins and stall the process.
LOCK = lock.SelectForUpdateLock(nowait=False)


def asked(predicate: Callable[[Scope], bool]) -> Callable[[Activation], bool]:
    """Turn a condition on a `Scope` into a condition on an activation, as viewflow's gateways expect."""

    def condition(activation: Activation) -> bool:
        return predicate(scope_of(activation))

    return condition


def has(step: str) -> Callable[[Activation], bool]:
    """Return a gateway condition that is true if the plan has the step of this name."""
    return asked(lambda scope: step in scope.steps)
