"""A per-request cache for queries that a page repeats, such as permission lookups.

Active during GET requests, and while a job builds papers. Actions change rows, so they always query the database.
"""

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any, cast

from django.http import HttpRequest, HttpResponse

type Answers = dict[Hashable, Any]

_answers: ContextVar[Answers | None] = ContextVar("answers", default=None)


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


@contextmanager
def reading_once(answers: Answers | None = None) -> Iterator[None]:
    """Cache as a page does, in a block that changes no facts. Blocks that are given the same `answers` share them."""
    with _answers.set({} if answers is None else answers):
        yield


def middleware(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    def answer(request: HttpRequest) -> HttpResponse:
        token = _answers.set({} if request.method == "GET" else None)
        try:
            return get_response(request)
        finally:
            _answers.reset(token)

    return answer
