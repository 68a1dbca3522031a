"""Applies form edits to a points table. Edited lines are marked as local rules. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from evaluation.outcomes.points.rules import Band, Heading, Line, Table


def changed(
    table: Table, lines: Mapping[str, Mapping[str, Any]], removed: set[str], bands: Sequence[Band], *, ranks: bool
) -> Table:
    """Return a copy with lines updated or removed (by code), and with the given bands and ranking setting."""
    headings = tuple(
        replace(
            heading,
            lines=tuple(_line(line, lines.get(line.code, {})) for line in heading.lines if line.code not in removed),
        )
        for heading in table.headings
    )
    return replace(table, headings=headings, bands=tuple(bands), ranks=ranks)


def _line(line: Line, values: Mapping[str, Any]) -> Line:
    edited = replace(line, **values)
    return line if edited == line else replace(edited, origin="local")


def with_line(table: Table, heading: str, line: Line) -> Table:
    """Return a copy with `line` added under `heading`, creating the heading if needed.

    A line that counted the new line's kind among others leaves that kind to it.
    """
    headings = [replace(old, lines=tuple(_making_way(each, line) for each in old.lines)) for old in table.headings]
    if all(old.title != heading for old in headings):
        headings.append(Heading(heading, ()))
    added = (replace(old, lines=(*old.lines, line)) if old.title == heading else old for old in headings)
    return replace(table, headings=tuple(added))


def _making_way(old: Line, new: Line) -> Line:
    left = tuple(kind for kind in old.counts if kind not in new.counts)
    if new.by_hand or new.role != old.role or not left or left == old.counts:
        return old
    return replace(old, kinds=left, origin="local")
