"""To-dos are derived: a rule reads the rows of some subjects and says who is asked for what.

    refresh(Assessment, [17])     after an action, in its transaction

A rule takes many subjects at once: one deputy and a thousand cost the same number of queries.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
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


@dataclass(frozen=True, slots=True)
class Who:
    """A person by membership or as a deputy, else whoever holds a role (in a group or a department)."""

    role: str
    group_id: int | None = None
    deputy_id: int | None = None
    member_id: int | None = None
    department_id: int | None = None


KINDS: "dict[str, Kind]" = {}  # by name; every kind that is made


@dataclass(frozen=True, slots=True)
class Kind:
    """A sort of to-do: its name in the rows, what it asks for, on which page, and the actions that answer it."""

    name: str
    title: str | Promise
    page: str
    actions: tuple[str, ...]
    to_record: str | Promise = ""  # the title where the office is asked in place of a person without an account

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
        """One to-do, not saved. `part` tells several of one kind about one subject apart."""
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
    """How many working days before and after a to-do's deadline people are reminded; always on the day, too."""

    before: tuple[int, ...]
    after: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class Subject:
    """What to-dos may be about: its rows, the rule that derives the to-dos, and the name shown for a row.

    read       adds to the rows what the rule reads beside them, and may leave out those that can have no to-dos
    shown      the fields that a list of to-dos reads
    label      turns their values into the row's code in addresses and its name; dates come as ISO text
    reminders  the days, or a function that finds them by the to-dos' `period`; None: nobody is reminded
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
    """What a to-do asks for, in words; the name itself for a kind of an earlier version."""
    if kind not in KINDS:
        return kind
    return str((of_office and KINDS[kind].to_record) or KINDS[kind].title)


def has_todos(model: type[Model]) -> bool:
    return model._meta.label_lower in TODO_SUBJECTS  # noqa: SLF001 - Django documents it


def with_reminders() -> QuerySet[Todo]:
    """The to-dos that have a deadline to remind people of."""
    names = [name for name, subject in TODO_SUBJECTS.items() if subject.reminders]
    return Todo.objects.filter(subject_type__in=names, due_on__isnull=False)


def reminders_of(subject_type: str, period: str) -> Reminders | None:
    days = TODO_SUBJECTS[subject_type].reminders
    return days(period) if callable(days) else days


def labels_of(todos: Sequence[Todo]) -> list[tuple[str, str]]:
    """The code and name of each to-do's subject, in one query however many models there are."""
    ids = defaultdict(list)
    for todo in todos:
        ids[todo.subject_type].append(todo.subject_id)
    if not ids:
        return []
    first, *others = (_label_query(name).filter(pk__in=ids[name]) for name in TODO_SUBJECTS if name in ids)
    labels = {(name, pk): TODO_SUBJECTS[name].label(*values) for name, pk, values in first.union(*others, all=True)}
    return [labels[todo.subject_type, todo.subject_id] for todo in todos]


@cache  # the query, never its answer: it is slow to build
def _label_query(name: str) -> QuerySet[Any, tuple[str, int, Any]]:
    subject = TODO_SUBJECTS[name]
    return subject.rows().order_by().values_list(Value(name), "pk", JSONArray(*subject.shown))


def wanted(model: type[Model], ids: Iterable[int]) -> list[Todo]:
    """The to-dos that these subjects should have now; not saved."""
    subject = TODO_SUBJECTS[model._meta.label_lower]  # noqa: SLF001 - Django documents it
    return list(subject.rule(list(subject.read(subject.rows()).filter(pk__in=list(ids)))))


def refresh(model: type[Model], ids: Iterable[int]) -> bool:
    """Compute the to-dos of these subjects again, in the caller's transaction; return whether anything changed.

    The subjects are locked before anything is read: of two actions on one subject the later one sees both.
    """
    name, subject_ids = model._meta.label_lower, list(ids)  # noqa: SLF001 - Django documents it
    # a query of its own: after waiting for a lock, rows joined to the locked one would be those of before
    if TODO_SUBJECTS[name].lock and connection.features.has_select_for_update:
        rows = model._base_manager.select_for_update(no_key=True).filter(pk__in=subject_ids)  # noqa: SLF001
        list(rows.order_by("pk").values_list("pk"))
    stored = Todo.objects.filter(subject_type=name, subject_id__in=subject_ids).order_by()
    return store(wanted(model, subject_ids), stored)


def store(asked: Iterable[Todo], stored: Iterable[Todo]) -> bool:
    """Put the `asked` to-dos in the place of the `stored` ones; return whether anything changed."""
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
    """What is still to be done in a year, a month or whatever else a period names."""
    return Todo.objects.filter(period=period)


def owed() -> QuerySet[Todo]:
    """Return the to-dos that become late after their day, by the rule of `Todo.is_late_on`."""
    return Todo.objects.filter(due_on__isnull=False, expires_on=None)


def late() -> QuerySet[Todo]:
    """Return the to-dos that are late today."""
    return owed().filter(due_on__lt=timezone.localdate())


def expired() -> QuerySet[Todo]:
    """To-dos whose last day has passed: their subjects need a refresh."""
    return Todo.objects.filter(expires_on__lt=timezone.localdate())
