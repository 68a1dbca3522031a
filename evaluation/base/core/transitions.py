"""Transitions: who may do what to a row, in which states, and the resulting state.

Each module declares them in its `transitions.py`. One declaration guards the action, controls the button and finds
the rows a user can act on. See `evaluation/cycle/report` for an example.
"""

import functools
import inspect
from annotationlib import Format
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import KW_ONLY, dataclass
from functools import reduce
from operator import and_
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from django.core.exceptions import ObjectDoesNotExist
from django.db import connection
from django.db.models import BooleanField, ExpressionWrapper, Model, Q, QuerySet

from documents.rollback import atomic_with_files
from evaluation.base.core import recording
from evaluation.base.core.audit import log_event
from evaluation.base.core.errors import DeletedMeanwhile, NotAllowed, NotRecordable, NotYourself
from evaluation.base.core.per_save import sharing_reads
from evaluation.base.core.undoing import way_back

if TYPE_CHECKING:
    from documents.errors import Refusal
    from documents.registry import Registry
    from evaluation.base.roster.models import Membership


Relation = Callable[["Membership"], Q]  # selects the rows that a membership is related to
type Rows[M: Model] = Callable[[], QuerySet[M]]
Facts = Mapping[str, str | int | bool | None]

NOBODY = Q(pk__in=[])


def through(field: str, asked: Q) -> Q:
    """Prefix each lookup in the Q with `field`. This gives a join; a subquery would scan the related table."""
    parts = (
        through(field, part) if isinstance(part, Q) else (f"{field}__{part[0]}", part[1])
        for part in cast("list[Q | tuple[str, object]]", asked.children)
    )
    return Q(*parts, _connector=asked.connector, _negated=asked.negated)


class Logged[R](NamedTuple):
    """An action's return value: the caller's result and the data for the audit log."""

    result: R
    facts: Facts | None = MappingProxyType({})  # None: log nothing
    about: Model | None = None  # the row to log against; None: the action's subject


@dataclass(frozen=True, slots=True)
class Condition:
    """A precondition on a row, and the refusal raised if it fails.

    The refusal's messages may use %(role)s, %(state)s and %(name)s.
    """

    holds: Q
    refusal: type[Refusal]


@dataclass(frozen=True, slots=True)
class Transition[M: Model]:
    """The rules for one action on one model.

    - `name` is the action's name in the audit log: "<stage>.<action>".
    - `rows` returns the base queryset.
    - `who` selects the rows on which a membership may act. `never` excludes rows even if `who` selects them.
    - `within` lists the allowed source states; empty means any. Other states raise `not_now`.
    - `to` is the target state. The state stays unchanged if `to` is None or the current state is in `keeps`.
    - `needs` lists further preconditions.
    - `hooked` holds preconditions that higher apps add, about models that this app cannot import.
    - `locks` names related rows to lock as well, starting with the plan. Other actions that lock them will wait.
    - `recorded` says who may enter the action on somebody's behalf or for an earlier day (see `recording.py`). With
        None, nobody may.
    - `back` says how a mistake is undone (see `undoing/way_back.py`). A test requires it of every transition.
    """

    name: str
    _: KW_ONLY
    rows: Rows[M]
    who: Relation
    never: Relation = lambda _by: NOBODY
    within: Collection[str] = ()
    not_now: type[Refusal] = NotAllowed
    to: str | None = None
    keeps: Collection[str] = ()
    needs: Sequence[Condition] = ()
    hooked: Registry[Condition] | None = None
    locks: Sequence[str] = ()
    recorded: recording.Recordable | None = None
    back: way_back.WayBack | None = None

    def __post_init__(self) -> None:
        if self.recorded:
            recording.RECORDABLE[self.name] = self.recorded
        if isinstance(self.back, way_back.Irreversible):
            way_back.IRREVERSIBLE[self.name] = self.back
        if self.back is way_back.NO_CHANGE:
            way_back.UNCHANGING.add(self.name)

    def people(self, by: Membership) -> list[Condition]:
        """Return the permission conditions, which do not depend on the row's state."""
        return [
            Condition(~self.never(by), NotYourself),
            Condition(self._open_rows(by), NotRecordable if recording.entry_of(by) else NotAllowed),
        ]

    def _open_rows(self, by: Membership) -> Q:
        """Return a Q for the rows that `by` may act on. If `by` carries an entry, the recorder's permission applies."""
        entry = recording.entry_of(by)
        if by.ended_at is not None:
            return NOBODY
        if entry is None:
            return self.who(by)
        if self.recorded:
            return self.recorded.by(by)
        return self.who(by) if entry.is_running else NOBODY  # called by an action that is being recorded

    def preconditions(self) -> list[Condition]:
        """Return `needs`, followed by the conditions that higher apps have added."""
        return [*self.needs, *self.hooked.values()] if self.hooked else list(self.needs)

    def conditions(self, by: Membership) -> list[Condition]:
        """Return all conditions in the order in which they are checked: permission, preconditions, state."""
        return [
            *self.people(by),
            *self.preconditions(),
            *([Condition(Q(state__in=self.within), self.not_now)] if self.within else []),
        ]

    def open_to(self, by: Membership) -> QuerySet[M]:
        """Return the rows to which `by` may do this now."""
        return self.rows().filter(*_holds(self.conditions(by)))

    def flag(self, by: Membership) -> ExpressionWrapper[Q]:
        """Return an expression for `annotate` that says whether `by` may do this now. It saves a query per row."""
        return _all_of(_holds(self.conditions(by)))

    def check(self, by: Membership, row: M) -> None:
        """Check permission, `needs` and state; raise the refusal for the first that fails."""
        conditions = self.conditions(by)
        if not self.meets(row, conditions):
            self._refuse(by, row, conditions)

    def may(self, by: Membership, row: M) -> bool:
        """Return whether `by` has permission for this row, whatever its state."""
        return self.meets(row, self.people(by))

    def meets(self, row: M, conditions: Sequence[Condition]) -> bool:
        """Return whether the row, as it is in the database now, meets all the conditions."""
        return self.rows().filter(*_holds(conditions), pk=row.pk).exists()

    def role_may(self, by: Membership) -> bool:
        """Return whether this membership could have permission for any row at all."""
        return self._open_rows(by) != NOBODY

    def permit_role(self, by: Membership) -> None:
        """Raise NotAllowed unless `role_may` is true."""
        if not self.role_may(by):
            raise NotAllowed(role=by.get_role_display())

    def permit(self, by: Membership, row: M) -> None:
        """Check permission only, and raise if it is missing. Call this before validating a form."""
        self._refuse(by, row, self.people(by))

    def row_of(self, subject: Model) -> M:
        """Return the row to check and lock. By default this is the subject itself."""
        return cast("M", subject)

    def moves(self, row: M) -> bool:
        """Return whether the action sets this row's state to `to`."""
        return self.to is not None and cast("Any", row).state not in self.keeps

    def lock(self, by: Membership, subject: Model) -> tuple[M, Model]:
        """Lock the row and check all conditions. Return the reloaded (row, subject), or raise the refusal."""
        asked = self.row_of(subject)
        checked = _checked.get()
        row = checked.take(self, by, asked) if checked else None
        if row is None:
            row = self.lock_all(by, [asked.pk]).get(asked.pk)
        if row is None:
            row = self._reload(asked.pk)
            self._refuse(by, row, self.conditions(by))
        return row, row

    def lock_all(self, by: Membership, keys: Collection[Any]) -> dict[Any, M]:
        """Lock these rows, and return by key those that meet all conditions, as they are now."""
        if connection.features.has_select_for_update:  # SQLite's transaction has locked everything already
            for pk in sorted(keys):
                with suppress(ObjectDoesNotExist):
                    self._lock_rows(pk)
        # joined data may be stale after waiting for the locks, so read the rows only now, while checking them
        return {row.pk: row for row in self.rows().filter(*_holds(self.conditions(by)), pk__in=keys)}

    def log(self, by: Membership, about: Model, facts: Facts) -> None:
        log_event(by, self.name, about, **facts)

    def _reload(self, pk: Any) -> M:
        return self.rows().get(pk=pk)

    def _lock_rows(self, pk: Any) -> None:
        """Lock the row and its `locks`. PostgreSQL locks in the order listed, and a fixed order prevents deadlocks."""
        same = self.rows().order_by().select_related(None).prefetch_related(None)
        same = same.select_related(*self.locks) if self.locks else same
        same = same.only("pk", *(f"{other}__id" for other in self.locks))
        same.select_for_update(of=(*self.locks, "self"), no_key=True).get(pk=pk)

    def _refuse(self, by: Membership, row: M, conditions: Sequence[Condition]) -> None:
        for condition in conditions:
            if not self.meets(row, [condition]):
                state = cast("Any", self._reload(row.pk)).get_state_display() if self.within else ""
                raise condition.refusal(role=by.get_role_display(), state=state, name=str(row))


@dataclass(frozen=True, slots=True)
class _Checked:
    """The rows on which `by` was found to be allowed a transition."""

    transition: Transition[Any]
    by: Membership
    rows: dict[Any, Model]
    repeatedly: bool

    def take[M: Model](self, transition: Transition[M], by: Membership, asked: M) -> M | None:
        """Return the checked row if this is the action that it was checked for. Any action on it uses the check up."""
        row = self.rows.get(asked.pk)
        if row is None or row != asked:
            return None
        is_meant = transition is self.transition and _capacity(by) == _capacity(self.by)
        if not (is_meant and self.repeatedly):
            del self.rows[asked.pk]
        return row if is_meant else None


_checked: ContextVar[_Checked | None] = ContextVar("checked_rows", default=None)


def _capacity(by: Membership) -> tuple[int, bool | None]:
    """Return what decides the permission: who acts, and whether in person, as a recorder or within a recording."""
    entry = recording.entry_of(by)
    return by.pk, entry.is_running if entry else None


@contextmanager
def checked_together[M: Model](
    transition: Transition[M], by: Membership, rows: Iterable[M], *, repeatedly: bool = False
) -> Iterator[None]:
    """Lock and check these rows in one go, for the actions that the block runs on them. It also shares their reads.

    Use it inside a transaction, where no action in the block bears on whether another row passes. A check serves one
    action; with `repeatedly`, any number, for an action that only adds something to its row. A row that fails, or on
    which another action has run, is checked by itself, so every refusal is that of a single entry.
    """
    with sharing_reads():
        keys = {row.pk for row in rows}
        with _checked.set(_Checked(transition, by, {**transition.lock_all(by, keys)} if keys else {}, repeatedly)):
            yield


def allowed[M: Model](by: Membership, transition: Transition[M], subject: Model) -> bool:
    """Return whether `by` may do this to the row now. Use it to decide whether to show a button."""
    row = transition.row_of(subject)
    if transition.within and cast("Any", row).state not in transition.within:
        return False  # saves a query for most buttons on a page
    return transition.meets(row, transition.conditions(by))


def may_record[M: Model](
    by: Membership, transition: Transition[M], subject: Model, *, in_any_state: bool = False
) -> bool:
    """Return whether `by` may record this on somebody's behalf now. Use it to decide whether to show a button."""
    recorder = recording.as_recorder(by)
    if not transition.role_may(recorder):
        return False
    return (
        transition.may(recorder, transition.row_of(subject)) if in_any_state else allowed(recorder, transition, subject)
    )


def allowed_among[M: Model](by: Membership, transitions: Collection[Transition[M]], row: M) -> list[Transition[M]]:
    """Return the transitions that `by` may apply to the row now, in one query. Use it on pages with many buttons."""
    state = getattr(row, "state", None)
    fitting = [
        candidate
        for candidate in transitions
        if candidate.role_may(by) and (not candidate.within or state in candidate.within)
    ]
    if not fitting:
        return []
    return _permitted_choices(fitting, fitting[0], row, [candidate.conditions(by) for candidate in fitting])


def who_may[M: Model](accounts: Sequence[Membership], transition: Transition[M], row: M) -> list[Membership]:
    """Return the memberships that have permission for this row, whatever its state, in one query."""
    return _permitted_choices(accounts, transition, row, [transition.people(by) for by in accounts])


def _permitted_choices[T, M: Model](
    choices: Sequence[T], of: Transition[M], row: M, conditions: Sequence[Sequence[Condition]]
) -> list[T]:
    """Return the choices whose conditions all hold for the row. A condition that several share is evaluated once."""
    asked = list(dict.fromkeys(condition.holds for needed in conditions for condition in needed))
    rows = of.rows().filter(pk=row.pk).order_by().values_list(*(_all_of([holds]) for holds in asked))
    met = {holds for flags in (rows[:1] if choices else ()) for holds, flag in zip(asked, flags, strict=True) if flag}
    return [choice for choice, needed in zip(choices, conditions, strict=True) if met.issuperset(_holds(needed))]


def _holds(conditions: Sequence[Condition]) -> tuple[Q, ...]:
    return tuple(condition.holds for condition in conditions)


def _all_of(holds: Sequence[Q]) -> ExpressionWrapper[Q]:
    return ExpressionWrapper(reduce(and_, holds), BooleanField())


def action[**P, R, M: Model](transition: Transition[M]) -> Callable[[Callable[P, Logged[R]]], Callable[P, R]]:
    """Turn a function into the atomic action for a transition.

    Its arguments are keyword-only: the row first, and `by`. The decorator locks and reloads the row, then checks the
    transition, which may raise a refusal. The function saves its own changes and returns `Logged(result, facts)`.
    The decorator then sets the state, writes the audit log and returns `result`.
    """

    def make(function: Callable[P, Logged[R]]) -> Callable[P, R]:
        subject, *others = inspect.signature(function, annotation_format=Format.STRING).parameters.values()
        if "by" not in {p.name for p in others} or any(
            p.kind not in {p.KEYWORD_ONLY, p.VAR_KEYWORD} for p in (subject, *others)
        ):
            message = f"{function.__module__}.{function.__name__}: an action takes keywords only, `by` among them"
            raise TypeError(message)

        @functools.wraps(function)
        def wrapper(*args: P.args, **kwargs: P.kwargs) -> R:
            given = cast("dict[str, Any]", kwargs)
            by = given["by"]
            with atomic_with_files():
                try:
                    row, changed = transition.lock(by, given[subject.name])
                except ObjectDoesNotExist:
                    raise DeletedMeanwhile from None
                given[subject.name] = changed
                entry = recording.entry_of(by)
                records = False
                if entry and transition.recorded and not entry.is_running:
                    records = True
                    by = given["by"] = recording.begin(transition.name, transition.recorded, row, by, entry)
                result, facts, about = function(*args, **kwargs)
                if transition.moves(row):
                    cast("Any", row).state = transition.to
                    row.save(update_fields=["state"])
                if records:
                    recording.finish(by, about)
                # A recorded action is always logged, even if the same action done in person is not.
                if facts is not None or (records and recording.recording_of(by)):
                    transition.log(by, about or changed, facts or {})
            return result

        vars(wrapper)["transition"] = transition  # for tests that try every action
        return wrapper

    return make
