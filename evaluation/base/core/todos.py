"""Derives to-dos from the data. A rule reads some rows, called subjects, and returns who must do what about them.

Call this after an action, in its transaction:

    refresh(Assessment, [17])

A rule takes many subjects at once, so one deputy and a thousand cost the same number of queries.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any

from django.db import connection
from django.db.models import Expression, Model, QuerySet, Value
from django.db.models.functions import JSONArray
from django.utils import timezone
from django.utils.functional import Promise

from evaluation.base.core.hooks import TODO_SUBJECTS
from evaluation.base.core.models import Todo

Rule = Callable[[Sequence[Any]], Iterable[Todo]]
WRITTEN = ("role", "group_id", "department_id", "deputy_id", "member_id", "due_on", "expires_on")
_put_off: ContextVar[dict[type[Model], set[int]] | None] = ContextVar("put_off_todos", default=None)


@dataclass(frozen=True, slots=True)
class Who:
    """The assignee of a to-do: a membership, a deputy, or else anybody with the role (in the group or department)."""

    role: str
    group_id: int | None = None
    deputy_id: int | None = None
    member_id: int | None = None
    department_id: int | None = None


KINDS: dict[str, TodoKind] = {}  # by name; each `TodoKind` adds itself


@dataclass(frozen=True, slots=True)
class TodoKind:
    """A kind of to-do: its stored name, its title, the page where it is done, and the actions that complete it."""

    name: str
    title: str | Promise
    page: str
    actions: tuple[str, ...]
    to_record: str | Promise = ""  # the title shown when the office acts for a person without an account

    def __post_init__(self) -> None:
        KINDS[self.name] = self

    def ask(
        self,
        who: Who,
        about: Model,
        *,
        congress_id: int,
        part: str = "",
        period: str = "",
        due_on: date | None = None,
        expires_on: date | None = None,
    ) -> Todo:
        """Return an unsaved to-do. `part` distinguishes several to-dos of the same kind about the same subject."""
        subject = about._meta.label_lower  # noqa: SLF001 - Django documents it
        return Todo(
            key=f"{self.name}:{subject}:{about.pk}{part and f':{part}'}",
            kind=self.name,
            subject_type=subject,
            subject_id=about.pk,
            period=period,
            congress_id=congress_id,
            role=who.role,
            group_id=who.group_id,
            deputy_id=who.deputy_id,
            member_id=who.member_id,
            department_id=who.department_id,
            due_on=due_on,
            expires_on=expires_on,
        )


@dataclass(frozen=True, slots=True)
class Reminders:
    """The numbers of working days before and after a deadline on which to remind. The deadline itself is included."""

    before: tuple[int, ...]
    after: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class Subject:
    """Describes a model whose rows have to-dos.

    - `rows` returns the base queryset.
    - `rule` returns the to-dos that the given rows should have now.
    - `read` adds the related data that the rule needs, and may filter out rows that cannot have to-dos.
    - `shown` names the fields that a list of to-dos loads for each row.
    - `label` turns the values of those fields into the row's URL code and display name. Dates arrive as ISO strings.
    - `reminders` gives the reminder days, or is a function that finds them from a to-do's `period`. With None, nobody
        is reminded.
    """

    rows: Callable[[], QuerySet[Any]]
    rule: Rule
    read: Callable[[QuerySet[Any]], QuerySet[Any]] = lambda rows: rows
    lock: bool = True  # False: the rule itself locks what it reads
    shown: Sequence[str | Expression] = ("code", "title")
    label: Callable[..., tuple[str, str]] = lambda code, name: (code, name)
    reminders: Reminders | Callable[[str], Reminders] | None = None


def derive(model: type[Model], subject: Subject) -> None:
    """Register a model whose rows have to-dos."""
    TODO_SUBJECTS[model._meta.label_lower] = subject  # noqa: SLF001 - Django documents it


def title_of(kind: str, *, of_office: bool = False) -> str:
    """Return the title of this kind of to-do. For a kind that no longer exists, return its stored name."""
    if kind not in KINDS:
        return kind
    return str((of_office and KINDS[kind].to_record) or KINDS[kind].title)


def has_todos(model: type[Model]) -> bool:
    return model._meta.label_lower in TODO_SUBJECTS  # noqa: SLF001 - Django documents it


def with_reminders() -> QuerySet[Todo]:
    """Return the to-dos that have a deadline and whose subject has reminders."""
    names = [name for name, subject in TODO_SUBJECTS.items() if subject.reminders]
    return Todo.objects.filter(subject_type__in=names, due_on__isnull=False)


def reminders_of(subject_type: str, period: str) -> Reminders | None:
    days = TODO_SUBJECTS[subject_type].reminders
    return days(period) if callable(days) else days


def labels_of(todos: Sequence[Todo]) -> list[tuple[str, str]]:
    """Return the code and name of each to-do's subject, in one query however many models there are."""
    ids = defaultdict(list)
    for todo in todos:
        ids[todo.subject_type].append(todo.subject_id)
    if not ids:
        return []
    first, *others = (_label_query(name).filter(pk__in=ids[name]) for name in TODO_SUBJECTS if name in ids)
    labels = {
        (name, pk): TODO_SUBJECTS[name].label(*values) for name, pk, values in first.union(*others, all=True).order_by()
    }
    return [labels[todo.subject_type, todo.subject_id] for todo in todos]


@cache  # caches the queryset, which is slow to build, and never its results
def _label_query(name: str) -> QuerySet[Any, tuple[str, int, Any]]:
    subject = TODO_SUBJECTS[name]
    return subject.rows().order_by().values_list(Value(name), "pk", JSONArray(*subject.shown))


def wanted(model: type[Model], ids: Iterable[int]) -> list[Todo]:
    """Return the unsaved to-dos that these subjects should have now."""
    subject = TODO_SUBJECTS[model._meta.label_lower]  # noqa: SLF001 - Django documents it
    return list(subject.rule(list(subject.read(subject.rows()).filter(pk__in=list(ids)))))


def refresh(model: type[Model], ids: Iterable[int]) -> bool:
    """Recompute the to-dos of these subjects in the caller's transaction, and return whether anything changed.

    The subjects are locked before they are read, so the later of two concurrent actions sees the changes of both.
    """
    name, subject_ids = model._meta.label_lower, list(ids)  # noqa: SLF001 - Django documents it
    # Lock in a separate query: a query that waits for a lock returns stale data for the rows that it joins.
    if TODO_SUBJECTS[name].lock and connection.features.has_select_for_update:
        rows = model._base_manager.select_for_update(no_key=True).filter(pk__in=subject_ids)  # noqa: SLF001
        list(rows.order_by("pk").values_list("pk"))
    stored = Todo.objects.filter(subject_type=name, subject_id__in=subject_ids).order_by()
    return store(wanted(model, subject_ids), stored)


@contextmanager
def refreshing_once() -> Iterator[None]:
    """Leave what `refresh_soon` is asked for to the end of this block of actions, which must not read to-dos."""
    with _put_off.set(defaultdict(set)):
        yield
        _catch_up()


@contextmanager
def kept_current() -> Iterator[None]:
    """Let this block read to-dos inside `refreshing_once`: they are refreshed before it, and at once in it."""
    _catch_up()
    with _put_off.set(None):
        yield


def refresh_soon(model: type[Model], ids: Iterable[int]) -> None:
    """Refresh these subjects now, or with all others at the end of the `refreshing_once` block."""
    if (put_off := _put_off.get()) is None:
        refresh(model, ids)
    else:
        put_off[model].update(ids)


def _catch_up() -> None:
    while put_off := _put_off.get():
        refresh(*put_off.popitem())


def store(asked: Iterable[Todo], stored: Iterable[Todo]) -> bool:
    """Create, update and delete rows so that `stored` matches `asked`. Return whether anything changed."""
    new, old = {todo.key: todo for todo in asked}, {todo.key: todo for todo in stored}
    changed = []
    for key in new.keys() & old.keys():
        values = {field: getattr(new[key], field) for field in WRITTEN}
        if values != {field: getattr(old[key], field) for field in WRITTEN}:
            vars(old[key]).update(values)
            changed.append(old[key])
    if gone := [todo.pk for key, todo in old.items() if key not in new]:
        Todo.objects.filter(pk__in=gone).delete()
    if added := [todo for key, todo in new.items() if key not in old]:
        Todo.objects.bulk_create(added)
    if changed:
        Todo.objects.bulk_update(changed, WRITTEN)
    return bool(gone or added or changed)


def todos_in(period: str) -> QuerySet[Todo]:
    """Return the open to-dos of a period, such as "plan:12"."""
    return Todo.objects.filter(period=period)


def owed() -> QuerySet[Todo]:
    """Return the to-dos that can become overdue: they have a due date and do not expire. See `Todo.is_late_on`."""
    return Todo.objects.filter(due_on__isnull=False, expires_on=None)


def late() -> QuerySet[Todo]:
    """Return the to-dos that are late today."""
    return owed().filter(due_on__lt=timezone.localdate())


def expired() -> QuerySet[Todo]:
    """Return the to-dos that have expired. Their subjects need a refresh."""
    return Todo.objects.filter(expires_on__lt=timezone.localdate())
