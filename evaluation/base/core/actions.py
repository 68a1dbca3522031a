"""A decorator for actions that have no transition."""

import functools
import inspect
from collections.abc import Callable
from typing import ParamSpec, TypeVar

from documents.rollback import atomic_with_files

P = ParamSpec("P")
R = TypeVar("R")


def atomic_action(function: Callable[P, R]) -> Callable[P, R]:
    """Run the function in a transaction. Arguments must be keyword-only and include `by`, the acting membership."""
    parameters = inspect.signature(function).parameters
    if "by" not in parameters or any(p.kind not in {p.KEYWORD_ONLY, p.VAR_KEYWORD} for p in parameters.values()):
        message = f"{function.__module__}.{function.__name__}: an action takes keywords only, `by` among them"
        raise TypeError(message)

    @functools.wraps(function)
    def wrapper(*args: P.args, **kwargs: P.kwargs) -> R:
        with atomic_with_files():
            return function(*args, **kwargs)

    return wrapper
