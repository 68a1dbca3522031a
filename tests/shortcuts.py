"""Two things that Django does millions of times in a run, done more quickly and with the same result."""

from functools import lru_cache
from typing import Any

from django.db.backends.sqlite3.base import SQLiteCursorWrapper
from django.db.models.expressions import BaseExpression

_convert_query = vars(SQLiteCursorWrapper)["convert_query"]


def pytest_configure() -> None:
    shortcuts = (SQLiteCursorWrapper, "convert_query", _converted), (BaseExpression, "__copy__", _copy)
    for owner, name, shortcut in shortcuts:
        setattr(owner, name, shortcut)


def _converted(cursor: SQLiteCursorWrapper, query: str, *, param_names: list[str] | None = None) -> Any:
    return _convert_query(cursor, query, param_names=param_names) if param_names is not None else _with_marks(query)


@lru_cache(maxsize=4000)  # test after test sends the same statements
def _with_marks(query: str) -> Any:
    return _convert_query(None, query)


def _copy(expression: BaseExpression) -> BaseExpression:
    """What `copy.copy` arrives at by way of the protocol of pickling."""
    twin = object.__new__(type(expression))
    vars(twin).update(vars(expression))
    vars(twin).pop("convert_value", None)  # as in its `__getstate__`
    return twin
