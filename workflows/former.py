"""What earlier releases offered and today's code does not use. `former_names.py` gives it its old names."""

from collections.abc import Callable, Iterable
from typing import Any

from evaluation.plan.models import Plan
from evaluation.plan.states import Stage
from evaluation.roster.models import Membership
from workflows.conditions import announces
from workflows.definitions import steps_in
from workflows.position import follow
from workflows.scope import Scope


def advance(plan: Plan, by: Membership | None = None, groups: Iterable[int | None] = ()) -> bool:
    return follow(plan.pk, by, set(groups))


def actions_that_advance(definition: Any) -> frozenset[str]:
    return frozenset(action for step in steps_in(definition) for action in step.after)


def announced_on_the_spot(scope: Scope) -> bool:
    return announces(scope.rules)


def collects_opinions(scope: Scope) -> bool:
    return Stage.OPINIONS in scope.rules.stages


def rectifies(scope: Scope) -> bool:
    return Stage.RECTIFICATION in scope.rules.stages


def world(today: Callable[..., None], self: object, *args: object, **given: object) -> None:
    """In 0.2.0 the last argument was the deputies' memberships."""
    today(self, *args[:-1], _deputies=args[-1], **given)
