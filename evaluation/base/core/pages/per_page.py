"""A per-request cache for queries that a page repeats, such as permission lookups.

Active only during GET requests. Actions and jobs change rows, so they always query the database.
"""

from collections.abc import Callable, Hashable
from contextvars import ContextVar
from functools import wraps
from typing import Any, cast

from django.http import HttpRequest, HttpResponse

_answers: ContextVar[dict[Hashable, Any] | None] = ContextVar("answers", default=None)


def is_page() -> bool:
    return _answers.get() is not None


def once_per_page[A: Hashable, R](query: Callable[[A], R]) -> Callable[[A], R]:
    """Cache a one-argument query. Callers share the result and must not mutate it."""

    @wraps(query)
    def cached(about: A) -> R:
        answers = _answers.get()
        if answers is None:
            return query(about)
        if (query, about) not in answers:
            answers[query, about] = query(about)
        return cast("R", answers[query, about])

    return cached


def middleware(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    def answer(request: HttpRequest) -> HttpResponse:
        token = _answers.set({} if request.method == "GET" else None)
        try:
            return get_response(request)
        finally:
            _answers.reset(token)

    return answer
