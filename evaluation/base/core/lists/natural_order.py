"""Sorts names by the value of the numbers in them, so that 第2 and 第二 come before 第10 and 第十.

The sort key is the text with each number padded to ten digits. Python and PostgreSQL build it with the same
replacements.
"""

import re
from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import Any

from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models import CharField, Func

from documents.sandbox.numerals import numeral

_NUMERALS, _DIGITS = "零〇一二三四五六七八九０１２３４５６７８９", "001234567890123456789"
_FIGURES = f"0-9{_NUMERALS}十百"
_TO_DIGITS = str.maketrans(_NUMERALS, _DIGITS)
_NUMBER = re.compile("[0-9]{10,}")
_REPLACEMENTS = (
    ("(?<![0-9])十", "1十"),
    ("(?<=[0-9])百(?![0-9])", "00"),
    ("(?<=[0-9])百|十(?=[0-9])", ""),
    ("十", "0"),
    ("(?<![0-9])(?=[0-9])", "000000000"),
    ("(?<![0-9])0+(?=[0-9]{10})", ""),
)


@lru_cache(maxsize=4096)
def natural_key(text: str) -> str:
    """Return the sort key of the text. Chinese numerals below a thousand are read as numbers."""
    key = text.translate(_TO_DIGITS)
    for pattern, replacement in _REPLACEMENTS:
        key = re.sub(pattern, replacement, key)
    return key


def any_numerals(typed: str) -> str:
    """Return a regular expression that matches `typed` with Arabic or Chinese numerals, with or without 第.

    Return "" if `typed` contains no number.
    """
    parts = re.split(f"第?([{_FIGURES}]+)", "".join(typed.split()))
    for place, part in enumerate(parts):
        key = natural_key(part)
        if place % 2 and key.isdecimal():
            spellings = f"0*{int(key)}|{numeral(int(key), 'chineseCounting')}|{part}"
            parts[place] = f"(?<![{_FIGURES}])第?(?:{spellings})(?![{_FIGURES}])"
        else:
            parts[place] = re.escape(part)
    return "".join(parts) if len(parts) > 1 else ""


class Natural(Func):
    """The database function that computes `natural_key`, for use in `order_by`."""

    function = "natural_key"
    arity = 1
    output_field = CharField()

    def as_postgresql(self, compiler: Any, connection: BaseDatabaseWrapper, **options: Any) -> Any:
        template = f"translate(%(expressions)s, '{_NUMERALS}', '{_DIGITS}')"
        for pattern, replacement in _REPLACEMENTS:
            template = f"regexp_replace({template}, '{pattern}', '{replacement}', 'g')"
        return self.as_sql(compiler, connection, template=template, **options)


def add_sqlite_function(*, connection: BaseDatabaseWrapper, **_signal: Any) -> None:
    """Register `natural_key` as a function on a new SQLite connection. This receives `connection_created`."""
    if connection.vendor == "sqlite":
        connection.connection.create_function(
            Natural.function, 1, lambda text: text and natural_key(text), deterministic=True
        )


def numbered_in_order[Item](items: Iterable[Item], name: Callable[[Item], str]) -> list[Item]:
    """Return the items in the given order, but group names that differ only in their numbers and sort each group."""
    series: dict[str, list[Item]] = {}
    for item in items:
        series.setdefault(_NUMBER.sub("0", natural_key(name(item))), []).append(item)
    return [item for alike in series.values() for item in sorted(alike, key=lambda item: natural_key(name(item)))]
