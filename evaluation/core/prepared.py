"""Queries that nearly every request sends: their SQL is written once and sent again with other values.

    @prepared
    def _overdue(today: date, *, whose: Q) -> QuerySet[Item]:
        return Item.objects.filter(whose, due_on__lt=today)

    items = _overdue(timezone.localdate(), whose=reader(by))  # a list

Only statements are kept, never rows. The function must depend on nothing but its arguments:

- Positional ones are numbers, texts, dates or times to compare with. The function gets placeholders for them, so it
  can hand them to lookups and do nothing else with them.
- Keywords decide what the statement looks like; there is one statement for each combination of them. A Q is compared
  by what it says, if its subqueries come from `subquery`. Rows are refused: they are compared by their IDs alone.
"""

from collections.abc import Callable
from copy import copy
from dataclasses import dataclass
from functools import lru_cache, wraps
from typing import Any, ParamSpec, TypeVar, cast

from django.core.exceptions import EmptyResultSet
from django.db import DEFAULT_DB_ALIAS, connections
from django.db.models import Expression, Model, Q, QuerySet
from django.db.models.sql import Query
from django.db.models.sql.where import WhereNode

P = ParamSpec("P")
R = TypeVar("R")
KEPT = 500  # statements of one function; permissions differ from person to person


@dataclass(frozen=True, slots=True)
class _Slot:
    number: int


class _Placeholder(Expression):
    def __init__(self, number: int) -> None:
        super().__init__()
        self.slot = _Slot(number)

    def as_sql(self, *_args: object, **_kwargs: object) -> Any:
        return "%s", [self.slot]


class _Written(Query):
    """A query that has been compiled already."""

    compiler_used: Any
    statement: tuple[str, list[object]]

    def get_compiler(self, *_args: object, **_kwargs: object) -> Any:
        compiler = copy(self.compiler_used)
        compiler.connection, compiler.as_sql = connections[DEFAULT_DB_ALIAS], lambda: self.statement
        return compiler


def prepared(build: Callable[P, QuerySet[Any, R]]) -> Callable[P, list[R]]:
    @lru_cache(maxsize=KEPT)
    def write(count: int, **keywords: Any) -> QuerySet[Any, R] | None:
        if any(isinstance(one, Model) for one in keywords.values()):
            message = f"{build.__name__}: give what the query reads of a row, not the row"
            raise TypeError(message)
        rows: QuerySet[Any, R] = build(*map(_Placeholder, range(count)), **keywords).all()  # type: ignore[arg-type]
        query: Any = rows.query
        query.compiler_used = query.get_compiler(DEFAULT_DB_ALIAS)
        try:
            query.statement = query.compiler_used.as_sql()
        except EmptyResultSet:
            return None
        query.__class__ = _Written  # as `Query.chain` does
        query.where, query.select_related = WhereNode(), False  # they are in the statement, and slow to copy
        query.compiler_used.connection = None  # it is this thread's, and must end with it
        return rows

    @wraps(build)
    def run(*values: P.args, **keywords: P.kwargs) -> list[R]:
        if (written := write(len(values), **cast("dict[str, Any]", keywords))) is None:
            return []
        rows, adapt = written.all(), connections[DEFAULT_DB_ALIAS].ops.adapt_unknown_value
        query: Any = rows.query
        sql, slots = query.statement
        query.statement = sql, [adapt(values[one.number]) if isinstance(one, _Slot) else one for one in slots]
        return list(rows)

    return run


@lru_cache(maxsize=KEPT)
def subquery(model: type[Model], where: Q, column: str = "pk") -> Query:
    """For a lookup with `__in`. The same arguments give the same object, so a Q that holds it can be recognised."""
    return model._base_manager.filter(where).values(column).query  # noqa: SLF001 - Django documents it
