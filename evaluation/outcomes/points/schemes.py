"""Tables of points as data: the TOML files in `presets/`, and the same form as a dictionary in the database.

A file holds what differs from the defaults that `rules` declares, so a new table is data, not code.
"""

import tomllib
from collections.abc import Mapping
from dataclasses import MISSING, fields
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import Any

from evaluation.outcomes.points.rules import Band, Heading, Line, Table

PRESETS = Path(__file__).parent / "presets"
NUMBERS = {"points", "cap", "floor", "at_least", "per_extra", "per_missing", "base"}


@cache
def presets() -> dict[str, Table]:
    """All presets by key, read from the folder."""
    tables = (tomllib.loads(path.read_text(encoding="utf-8")) for path in sorted(PRESETS.glob("*.toml")))
    return {table["key"]: table_from(table) for table in tables}


def line_for(table: Table, written: str, role: str = "") -> Line | None:
    """Find the line for a ledger's item name, also accepting names from other presets."""
    if line := table.named(written, role):
        return line
    known = next(filter(None, (other.named(written, role) for other in presets().values())), None)
    if known is None:
        return None
    like = (table.counting(kind, known.role or role) for kind in known.counts)
    return next((line for line in like if line and line.unit == known.unit), None)


def table_from(data: Mapping[str, Any]) -> Table:
    """A table from its dictionary; numbers may be written as text."""
    headings, bands = data["headings"], data.get("bands", ())
    lists = {"headings": tuple(map(_heading, headings)), "bands": tuple(map(band_from, bands))}
    return _made(Table, {**data, **lists})


def table_data(table: Table) -> dict[str, Any]:
    """Serialise a table to plain values, omitting defaults."""
    return dict(_plain(table))


def band_from(data: Mapping[str, Any]) -> Band:
    return _made(Band, data)


def _heading(data: Mapping[str, Any]) -> Heading:
    return _made(Heading, {**data, "lines": tuple(map(_line, data["lines"]))})


def _line(data: Mapping[str, Any]) -> Line:
    by_role = {role: _number(points) for role, points in data.get("by_role", {}).items()}
    lists = {name: tuple(data.get(name, ())) for name in ("kinds", "also")}
    return _made(Line, {**data, "by_role": by_role, **lists})


def _made[R: (Line, Heading, Band, Table)](kind: type[R], data: Mapping[str, Any]) -> R:
    values: dict[str, Any] = {name: _number(value) if name in NUMBERS else value for name, value in data.items()}
    return kind(**values)


def _number(value: object) -> Decimal | None:
    return None if value is None else Decimal(str(value))


def _plain(value: Any) -> Any:
    match value:
        case Line() | Heading() | Band() | Table():
            values = {
                field.name: getattr(value, field.name) for field in fields(value) if not _is_default(field, value)
            }
            return {name: _plain(one) for name, one in values.items()}
        case Decimal():
            return str(value)
        case tuple():
            return [_plain(one) for one in value]
        case Mapping():
            return {name: _plain(one) for name, one in value.items()}
    return value


def _is_default(field: Any, value: object) -> bool:
    default = field.default_factory() if field.default_factory is not MISSING else field.default
    return bool(getattr(value, field.name) == default)
