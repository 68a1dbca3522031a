"""Transitions: who may do what to a row, in which states, and where it leads.

A stage writes its own down in `<stage>/transitions.py`. The same line guards the action, shows the button and
finds the rows that wait for somebody; `evaluation/report` is the example to read.
"""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from functools import reduce
from operator import and_
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, Generic, NamedTuple, ParamSpec, TypeVar, cast

from django.db import transaction
from django.db.models import BooleanField, ExpressionWrapper, Model, Q, QuerySet

from evaluation.core.audit import log_event
from evaluation.core.errors import NotAllowed, NotYourself

if TYPE_CHECKING:
    from documents.errors import Refusal
    from evaluation.roster.models import Membership

M = TypeVar("M", bound=Model)
P = ParamSpec("P")
R = TypeVar("R")
T = TypeVar("T")

Relation = Callable[["Membership"], Q]  # how a person stands to rows: those for which the Q is true
Facts = Mapping[str, str | int | bool | None]

NOBODY = Q(pk__in=[])


def through(field: str, asked: Q) -> Q:
    """The same about the row that `field` leads to, by a join: for a subquery the database would read all of them."""
    parts = (
        through(field, part) if isinstance(part, Q) else (f"{field}__{part[0]}", part[1])
        for part in cast("list[Q | tuple[str, object]]", asked.children)
    )
    return Q(*parts, _connector=asked.connector, _negated=asked.negated)


class Logged(NamedTuple, Generic[R]):
    """What an action returns: the result for its caller, and what the log keeps of it."""

    result: R
    facts: Facts | None = MappingProxyType({})  # None: no line in the log
    about: Model | None = None  # a row that the action made; None: the row that it was done to


@dataclass(frozen=True, slots=True)
class Condition:
    """What must be true of a row, and what is answered when it is not.

    The words of the refusal may name %(role)s, %(state)s and %(name)s.
    """

    holds: Q
    refusal: type[Refusal]


@dataclass(frozen=True, slots=True)
class Transition(Generic[M]):
    """One thing that people do to rows of one kind.

    name      as it stands in the log: "<stage>.<action>"
    rows      the rows it is about
    who       who may do it, and for whom it is closed all the same (`never`)
    within    the states in which it is possible; `not_now` is answered in others. Empty: in every state
    to        the state it leads to; None: the state stays
    needs     what must be true besides
    locks     the rows around it that must stay as they are meanwhile, from the plan down; others wait for each of them
    """

    name: str
    _: KW_ONLY
    rows: Callable[[], QuerySet[M]]
    who: Relation
    never: Relation = lambda _by: NOBODY
    within: Collection[str] = ()
    not_now: type[Refusal] = NotAllowed
    to: str | None = None
    needs: Sequence[Condition] = ()
    locks: Sequence[str] = ()

    def people(self, by: Membership) -> list[Condition]:
        """What is asked of the person, whatever the moment."""
        return [
            Condition(~self.never(by), NotYourself),
            Condition(self.who(by) if by.ended_at is None else NOBODY, NotAllowed),
        ]

    def conditions(self, by: Membership) -> list[Condition]:
        """All of them, in the order in which they are answered: the person, what surrounds the row, its state."""
        return [
            *self.people(by),
            *self.needs,
            *([Condition(Q(state__in=self.within), self.not_now)] if self.within else []),
        ]

    def open_to(self, by: Membership) -> QuerySet[M]:
        """The rows to which `by` may do this now."""
        return self.rows().filter(*(condition.holds for condition in self.conditions(by)))

    def flag(self, by: Membership) -> ExpressionWrapper[Q]:
        """For `annotate` on its rows: whether `by` may do this now, without a query of its own."""
        return _all_of(self.conditions(by))

    def check(self, by: Membership, row: M) -> None:
        """Raise the refusal that says why `by` may not do this to the row now, if they may not."""
        if not allowed(by, self, row):
            self._refuse(by, row, self.conditions(by))

    def may(self, by: Membership, row: M) -> bool:
        """Whether `by` may do this to the row at some time."""
        return self.rows().filter(*(condition.holds for condition in self.people(by)), pk=row.pk).exists()

    def role_may(self, by: Membership) -> bool:
        """Whether there can be rows to which somebody in this role may do this; asks no database."""
        return by.ended_at is None and self.who(by) != NOBODY

    def permit_role(self, by: Membership) -> None:
        """Raise the refusal for a page on which somebody in this role has nothing to do."""
        if not self.role_may(by):
            raise NotAllowed(role=by.get_role_display())

    def permit(self, by: Membership, row: M) -> None:
        """Raise the refusal if `by` may never do this to the row: said before what is wrong with a form."""
        self._refuse(by, row, self.people(by))

    def row_of(self, subject: Model) -> M:
        """The row that an action's subject belongs to: here itself."""
        return cast("M", subject)

    def lock(self, by: Membership, subject: Model) -> tuple[M, Model]:
        """Lock that row. Return it, and the subject, as they are now; raise the refusal if `by` may not go on."""
        pk = self.row_of(subject).pk
        # PostgreSQL locks the tables in the order in which they are named, and that is the same everywhere
        locking = self.rows().select_for_update(of=(*self.locks, "self"), no_key=True).filter(pk=pk)
        # after waiting for the rows around it, what was joined to them is stale: it is read again, with the check
        row = self.open_to(by).filter(pk=pk).first() if self.locks and locking.first() else None
        if row is None:
            row = locking.get()
            self.check(by, row)
        return row, row

    def log(self, by: Membership, about: Model, facts: Facts) -> None:
        log_event(by, self.name, about, **facts)

    def _refuse(self, by: Membership, row: M, conditions: Sequence[Condition]) -> None:
        same = self.rows().filter(pk=row.pk)
        for condition in conditions:
            if not same.filter(condition.holds).exists():
                state = cast("Any", same.get()).get_state_display() if self.within else ""
                raise condition.refusal(role=by.get_role_display(), state=state, name=str(row))


def allowed(by: Membership, transition: Transition[M], subject: Model) -> bool:
    """Whether `by` may do this to the row now: what shows a button."""
    row = transition.row_of(subject)
    if transition.within and cast("Any", row).state not in transition.within:
        return False  # a page asks for every button: most answers need no query
    return transition.open_to(by).filter(pk=row.pk).exists()


def allowed_among(by: Membership, transitions: Collection[Transition[M]], row: M) -> list[Transition[M]]:
    """Those that `by` may do to the row now, asked in one query: for a page with many buttons."""
    state = getattr(row, "state", None)
    fitting = [one for one in transitions if one.role_may(by) and (not one.within or state in one.within)]
    if not fitting:
        return []
    return _open(fitting, fitting[0].rows().filter(pk=row.pk), [one.conditions(by) for one in fitting])


def who_may(accounts: Sequence[Membership], transition: Transition[M], row: M) -> list[Membership]:
    """Those who may do this to the row at some time, asked in one query."""
    return _open(accounts, transition.rows().filter(pk=row.pk), [transition.people(by) for by in accounts])


def _all_of(conditions: Sequence[Condition]) -> ExpressionWrapper[Q]:
    return ExpressionWrapper(reduce(and_, (one.holds for one in conditions)), BooleanField())


def _open(choices: Sequence[T], same: QuerySet[Any], conditions: Sequence[Sequence[Condition]]) -> list[T]:
    """The choices whose conditions are all true of the one row in `same`."""
    flags = {f"may_{number}": _all_of(asked) for number, asked in enumerate(conditions)}
    found = same.annotate(**flags).values_list(*flags).first() or () if flags else ()
    return [choice for choice, may in zip(choices, found, strict=False) if may]


def action(transition: Transition[M]) -> Callable[[Callable[P, Logged[R]]], Callable[P, R]]:
    """Make a function the action of a transition, done whole or not at all.

    The function takes keywords only: the row first, and `by`. It is handed the row locked and as it is now, after
    everything that the transition asks for was found true; else the refusal is raised. It saves what it changes, but
    for the state, which is moved on for it, and returns `Logged(result, facts)`; the caller gets the result.
    """

    def make(function: Callable[P, Logged[R]]) -> Callable[P, R]:
        subject, *others = inspect.signature(function).parameters.values()
        if "by" not in {p.name for p in others} or any(
            p.kind not in {p.KEYWORD_ONLY, p.VAR_KEYWORD} for p in (subject, *others)
        ):
            message = f"{function.__module__}.{function.__name__}: an action takes keywords only, `by` among them"
            raise TypeError(message)

        @functools.wraps(function)
        def wrapper(*args: P.args, **kwargs: P.kwargs) -> R:
            given = cast("dict[str, Any]", kwargs)
            by = given["by"]
            with transaction.atomic():
                row, changed = transition.lock(by, given[subject.name])
                given[subject.name] = changed
                result, facts, about = function(*args, **kwargs)
                if transition.to is not None:
                    cast("Any", row).state = transition.to
                    row.save(update_fields=["state"])
                if facts is not None:
                    transition.log(by, about or changed, facts)
            return result

        vars(wrapper)["transition"] = transition  # for tests that try every action
        return wrapper

    return make
