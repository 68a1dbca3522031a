"""Database lookups that match a name in any of the spellings that `documents.spelling` treats as equal."""

from typing import Any

from django.db.models import Lookup
from django.db.models.lookups import Regex

from documents.spelling import any_spelling


class Mentions(Lookup):
    """`name__mentions="热合曼"` selects the rows whose name contains this text."""

    lookup_name = "mentions"

    def pattern(self) -> str:
        return any_spelling(self.rhs)

    def as_sql(self, compiler: Any, connection: Any) -> Any:  # noqa: ARG002 - Django's own signature
        return compiler.compile(Regex(self.lhs, self.pattern()))


class Matches(Mentions):
    """`name__matches="闵 秋实"` selects the rows whose whole name is this text."""

    lookup_name = "matches"

    def pattern(self) -> str:
        return rf"^\s*{any_spelling(self.rhs)}\s*$"
