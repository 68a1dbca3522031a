"""Finds every action that has a transition, and tries it."""

import importlib
import os
import pkgutil
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from copy import copy
from functools import cache
from itertools import islice
from random import Random
from traceback import walk_tb
from types import FunctionType
from typing import Any

from django.db import connection, transaction
from django.db.models import Model

import evaluation
import workflows
from documents.errors import Refusal
from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.transitions import Transition, allowed
from evaluation.base.roster.models import Membership, User
from tests.walker.arguments import Action, Arguments
from tests.walker.cycle import update
from tests.walker.position import assert_restart_changes_nothing, plans_of, restart
from tests.walker.world import World

EVERYBODY = bool(os.environ.get("WALK_EVERYBODY"))  # everybody tries everything in every state, which takes minutes


@cache
def members() -> list[tuple[str, Any]]:
    """Everything that a module of the apps defines or imports, with the name of the module."""
    names = [
        one.name for app in (evaluation, workflows) for one in pkgutil.walk_packages(app.__path__, f"{app.__name__}.")
    ]
    modules = [importlib.import_module(name) for name in names if ".migrations" not in name]
    return [(module.__name__, member) for module in modules for member in vars(module).values()]


@cache
def actions_by_model() -> dict[type[Model], list[Action]]:
    """Every `@action`, by the model whose rows its transition checks."""
    found: dict[type[Model], list[Action]] = {}
    for module, member in members():
        if type(member) is FunctionType and "transition" in vars(member) and member.__module__ == module:
            found.setdefault(transition_of(member).rows().model, []).append(member)
    return found


def all_transitions() -> list[Transition[Any]]:
    return list({id(member): member for _module, member in members() if issubclass(type(member), Transition)}.values())


def transition_of(action: Action) -> Transition[Any]:
    transition: Transition[Any] = vars(action)["transition"]
    return transition


def name_of(action: Action) -> str:
    """Return the name of the action's app, or of its package in `workflows`, with the action's own."""
    layer, *packages = action.__module__.split(".")
    return f"{packages[1 if layer == 'evaluation' else 0]}.{action.__name__}"


def states_of(model: type[Model]) -> list[str]:
    return [state for one in model._meta.fields if one.name == "state" for state, _label in one.choices or ()]


def state_of(row: Model | None) -> str:
    return getattr(row, "state", "")


def reload[M: Model](row: M) -> M | None:
    return type(row)._base_manager.filter(pk=row.pk).first()


@contextmanager
def undone() -> Iterator[None]:
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


@contextmanager
def writes() -> Iterator[list[str]]:
    """The statements that may change a row."""
    written: list[str] = []

    def note(execute: Callable[..., object], sql: str, *others: object) -> object:
        if not sql.startswith(("SELECT", "SAVEPOINT", "RELEASE", "ROLLBACK")):
            written.append(sql)
        return execute(sql, *others)

    with connection.execute_wrapper(note):
        yield written


def refusal_of(action: Action, arguments: dict[str, Any]) -> Refusal | None:
    try:
        action(**arguments)
    except Refusal as refusal:
        return refusal
    return None


def raised_by_transition(refusal: Refusal) -> bool:
    return any(frame.f_code.co_name == Transition._refuse.__name__ for frame, _line in walk_tb(refusal.__traceback__))


def is_within(action: Action, row: Model) -> bool:
    within = transition_of(action).within
    return not within or state_of(row) in within


def offered_to(action: Action, row: Model, people: list[Membership]) -> Iterator[Membership]:
    transition = transition_of(action)
    return (by for by in people if transition.role_may(by) and allowed(by, transition, row))


class Walker:
    """Tries actions, and checks each answer against what `allowed` offers."""

    def __init__(self, world: World, seed: object) -> None:
        self.everybody, self.arguments, self.chance = world.cast.everybody, Arguments(world), Random(str(seed))  # noqa: S311 - no secret
        self.done: set[Action] = set()
        self.refusals: dict[Action, Refusal] = {}  # by the action itself, although it was offered
        self.started: set[int] = set()  # plans with a process: the rows of a factory have none

    def start(self, plans: Iterable[int]) -> None:
        restart(plans := set(plans))
        self.started |= plans

    def shuffled[T](self, choices: Sequence[T]) -> list[T]:
        return self.chance.sample(choices, len(choices))

    def attempt(self, action: Action, row: Model, by: Membership, *, offered: bool) -> bool:
        """Whether the action was carried out."""
        arguments = self.arguments.of(action, row)
        if offered and any(isinstance(value, Model) and value.pk is None for value in arguments.values()):
            return False  # the row has nothing to do it to
        what = f"{name_of(action)} by {by.user.username} ({by.role}) on {type(row).__name__} {state_of(row)}"
        plans = self.started.intersection(plans_of(row))
        try:
            with writes() as written:
                refusal = refusal_of(action, arguments | {"by": by})
        except Exception as error:
            raise AssertionError(f"{what} fails with {error!r}") from error
        if not offered:
            assert refusal is not None, f"{what} is not offered, but carried out"
            assert raised_by_transition(refusal), f"{what} is not offered, but only the action refuses it"
            assert not written, f"{what} is not offered, but writes"
        elif refusal is None:
            self.done.add(action)
            assert_restart_changes_nothing(plans, what)
        else:
            assert not raised_by_transition(refusal), f"{what} is offered, but a transition refuses it: {refusal!r}"
            assert not isinstance(refusal, NotAllowed), f"{what} is offered, but not allowed"
            self.refusals[action] = refusal
        return refusal is None

    def wander(self, rows: Mapping[type[Model], list[Model]]) -> None:
        """Try each action once, in random order, as somebody to whom it is offered if there is anybody."""
        actions = [(model, action) for model in rows for action in actions_by_model()[model]]
        accounts = Membership.objects.select_related("user").order_by("pk")
        everybody = self.everybody  # read again when a role may have ended
        for model, action in self.shuffled(actions):
            if row := transition_of(action).rows().filter(pk=self.chance.choice(rows[model]).pk).first():
                self.start(set(plans_of(row)) - self.started)
                people = self.shuffled(everybody)
                by = next(offered_to(action, row, people), None)
                if self.attempt(action, row, by or people[0], offered=by is not None) and model in {Membership, User}:
                    everybody = list(accounts.all())


class Sweep(Walker):
    """Tries every action of one model in every state. A state is entered by the action that leads to it."""

    def __init__(self, world: World, model: type[Model], seed: object) -> None:
        super().__init__(world, seed)
        self.model, self.actions, self.rows = model, actions_by_model()[model], list(world.rows(model))
        self.states: set[str] = set()
        self.able: dict[Action, list[Membership]] = {}

    def run(self) -> None:
        for row in self.rows:
            with undone():  # a start carries the items of other rows over
                self.start(plans_of(row))
                self.visit(row)
        for state in states_of(self.model):
            if state not in self.states:  # background work leads to it, another row's action, or other arguments
                with undone():
                    row = update(copy(self.rows[0]), state=state)
                    self.start(plans_of(row))
                    self.visit(row)

    def visit(self, row: Model) -> None:
        """In a state that was visited before, only what has not been carried out yet is tried."""
        is_new = state_of(row) not in self.states
        self.states.add(state_of(row))
        for action in self.actions:
            transition = transition_of(action)  # one that kept a row's state has still to lead to its own
            is_due = action not in self.done or (transition.keeps and transition.to not in self.states)
            if is_new or (is_due and is_within(action, row)):
                for by, offered in self.choose(action, row):
                    if is_new or offered:
                        self.step(action, row, by, offered=offered)

    def step(self, action: Action, row: Model, by: Membership, *, offered: bool) -> None:
        with undone():
            after = reload(row) if self.attempt(action, row, by, offered=offered) and state_of(row) else None
            leads_to = state_of(row) if state_of(row) in transition_of(action).keeps else transition_of(action).to
            assert not after or leads_to in {None, state_of(after)}, name_of(action)
            if after and state_of(after) not in self.states:
                self.visit(after)

    def choose(self, action: Action, row: Model) -> list[tuple[Membership, bool]]:
        """Who tries, and whether it is offered to them."""
        transition, everybody = transition_of(action), self.shuffled(self.everybody)
        if EVERYBODY:
            return [(by, allowed(by, transition, row)) for by in everybody]
        if not is_within(action, row):  # somebody with permission, so that nothing but the state refuses
            if action not in self.able:
                permitted = (by for by in self.everybody if transition.role_may(by) and transition.may(by, row))
                self.able[action] = list(islice(permitted, 1))
            by = self.chance.choice(self.able[action] or everybody)
            return [(by, allowed(by, transition, row))]
        if action in self.done and (
            again := next(offered_to(action, row, self.shuffled(self.able.get(action, []))), None)
        ):
            return [(again, True)]
        able = list(offered_to(action, row, everybody))
        self.able[action] = able or self.able.get(action, [])
        # one in each role that may; of the others, one whose role may elsewhere and one whose role never may
        roles = {by.role: by for by in able}
        others = {transition.role_may(by): by for by in everybody if by not in able}
        return [(by, by in able) for by in (*roles.values(), *others.values())]
