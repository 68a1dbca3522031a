"""Names that 0.2.0 offered to modules. The product itself uses ordinary querysets."""

from collections.abc import Callable
from functools import wraps
from typing import Any, ParamSpec, TypeVar

from django.db.models import Model, Q, QuerySet

P = ParamSpec("P")
R = TypeVar("R")


def prepared(build: Callable[P, QuerySet[Any, R]]) -> Callable[P, list[R]]:
    """Turn a function that returns a queryset into one that returns its rows as a list."""

    @wraps(build)
    def run(*values: P.args, **keywords: P.kwargs) -> list[R]:
        return list(build(*values, **keywords))

    return run


def subquery(model: type[Model], where: Q, column: str = "pk") -> QuerySet[Any, Any]:
    """One column of the matching rows, for a lookup with `__in`."""
    return model._base_manager.filter(where).values(column)  # noqa: SLF001 - Django documents it
