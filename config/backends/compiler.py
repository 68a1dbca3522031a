"""Remembers the SELECT and ORDER BY clauses of queries for whole rows.

Django works them out anew for every query, column by column and join by join, which takes longer than the database
needs to answer. They depend on the shape of the query alone. No value and no WHERE clause is ever remembered, so this
has no part in who sees which rows. `tests/config/test_compiler.py` compares the statements with Django's own.
"""

from collections.abc import Hashable
from dataclasses import dataclass
from typing import Any
from weakref import WeakKeyDictionary

from django.db.models.sql.compiler import SQLCompiler

MOST = 4000  # shapes
OF_COMPILER = ("select", "klass_info", "annotation_col_map", "col_count", "has_extra_select", "_meta_ordering")


@dataclass(frozen=True, eq=False)
class Clauses:
    """What `pre_sql_setup` returns, what it leaves in the compiler, and the joins that it leaves in the query."""

    returned: Any
    compiler: dict[str, Any]
    joins: dict[str, Any]
    uses: dict[str, int]
    aliases: dict[str, list[str]]


_known: dict[Hashable, Clauses] = {}


class RememberingCompiler(SQLCompiler):
    clauses: Clauses | None = None  # if they were remembered

    def pre_sql_setup(self, with_col_aliases: bool = False) -> Any:  # noqa: FBT001, FBT002 - Django's signature
        query: Any = self.query
        if with_col_aliases or not is_plain(query):
            return super().pre_sql_setup(with_col_aliases)
        shape = type(self), shape_of(query)
        if known := _known.get(shape):
            vars(self).update(known.compiler, clauses=known)
            query.alias_map, query.alias_refcount = known.joins.copy(), known.uses.copy()
            query.table_map = _copy(known.aliases)
            self.where, self.having, self.qualify = query.where.split_having_qualify()
            return known.returned
        returned = _extra_select, order_by, _group_by = super().pre_sql_setup()
        if not any(values for _column, (_sql, values, _is_ref) in order_by):
            if len(_known) >= MOST:
                _known.clear()
            left = {name: getattr(self, name) for name in OF_COMPILER}
            joins = query.alias_map.copy(), query.alias_refcount.copy(), _copy(query.table_map)
            self.clauses = _known[shape] = Clauses(returned, left, *joins)
        return returned

    def get_converters(self, expressions: Any) -> Any:
        """They follow from the columns, too, but belong to a connection and so to one thread."""
        if self.clauses is None:
            return super().get_converters(expressions)
        known = vars(self.connection).setdefault("converters", WeakKeyDictionary())
        if self.clauses not in known:
            known[self.clauses] = super().get_converters(expressions)
        return known[self.clauses]


def is_plain(query: Any) -> bool:
    """Whether it asks for the fields of models and is ordered by their names: expressions may hold values."""
    computes = query.annotations or query.extra or query.extra_order_by or query._filtered_relations  # noqa: SLF001
    is_part = query.subquery or query.combinator or query.group_by is not None
    return query.default_cols and not (computes or is_part) and all(isinstance(one, str) for one in query.order_by)


def shape_of(query: Any) -> Hashable:
    """Everything that the two clauses depend on. Joins that the filters have made are used again for them."""
    fields, deferred = query.deferred_loading
    return (
        query.model, repr(query.select_related), frozenset(fields), deferred, query.distinct, query.distinct_fields,
        tuple(query.order_by), query.default_ordering, query.standard_ordering, query.alias_prefix,
        *((alias, join, join.join_type, query.alias_refcount[alias]) for alias, join in query.alias_map.items()),
    )  # fmt: skip


def _copy(aliases: dict[str, list[str]]) -> dict[str, list[str]]:
    return {table: names.copy() for table, names in aliases.items()}
