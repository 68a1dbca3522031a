"""A decorator for actions that have no transition."""

import functools
import inspect
from annotationlib import Format
from collections.abc import Callable

from documents.rollback import atomic_with_files


def atomic_action[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Run the function in a transaction. Arguments must be keyword-only and include `by`, the acting membership."""
    parameters = inspect.signature(function, annotation_format=Format.STRING).parameters
    if "by" not in parameters or any(p.kind not in {p.KEYWORD_ONLY, p.VAR_KEYWORD} for p in parameters.values()):
        message = f"{function.__module__}.{function.__name__}: an action takes keywords only, `by` among them"
        raise TypeError(message)

    @functools.wraps(function)
    def wrapper(*args: P.args, **kwargs: P.kwargs) -> R:
        with atomic_with_files():
            return function(*args, **kwargs)

    return wrapper
