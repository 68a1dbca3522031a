"""Finds the view of an address by its first word. Django alone tries hundreds of patterns in turn for each request."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from django.urls import Resolver404, ResolverMatch, URLPattern, URLResolver
from django.urls.resolvers import RoutePattern

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise

Patterns = Sequence[URLPattern | URLResolver]


class ByFirstWord(URLResolver):
    """Answers as the patterns would. Each begins with a fixed word, and lists are included at "" without namespace."""

    def __init__(self, patterns: Patterns) -> None:
        super().__init__(RoutePattern(""), patterns)
        lists = defaultdict(list)
        for pattern in _flat(patterns):
            lists[_first_word(str(pattern.pattern))].append(pattern)
        self._by_word = {word: URLResolver(RoutePattern(""), listed) for word, listed in lists.items()}

    def resolve(self, path: StrOrPromise) -> ResolverMatch:
        if (resolver := self._by_word.get(_first_word(path))) is None:
            raise Resolver404({"path": path})
        return resolver.resolve(path)


def _first_word(path: StrOrPromise) -> str:
    return path.partition("/")[0]


def _flat(patterns: Patterns) -> Iterator[URLPattern]:
    for pattern in patterns:
        yield from _flat(pattern.url_patterns) if isinstance(pattern, URLResolver) else [pattern]
