"""A row in the ledgers of two clerks has one record, which stays until both have deleted it.

An import's `undo` lists under `shared` the records of other imports that its file has too, and under `passed` those
that it deleted, each with the import that has it since.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from django.utils.translation import gettext as _

from evaluation.points.importing.own_totals import ScoredRow
from evaluation.roster.importing.replacing import Replacement
from evaluation.roster.models import TableImport


def records_behind(rows: Iterable[ScoredRow]) -> set[int]:
    return {int(each.stored.key.removeprefix("record:")) for each in rows if each.stored}


def shared_with(imports: Iterable[TableImport]) -> dict[int, TableImport]:
    return {pk: done for done in imports for pk in done.undo.get("shared", ())}


def file_of(done: TableImport) -> dict[str, str]:
    return {"who": done.by.user.name if done.by else "", "file": done.file_name or _("Spreadsheet")}


def keep_shared(replacement: Replacement) -> None:
    differences, others = replacement.differences, shared_with(_of_colleagues(replacement))
    why = _("%(who)s has this row too, in “%(file)s”")
    differences.staying += [
        (replace(row, stays=why % file_of(others[row.source.pk])), None)
        for row in differences.gone
        if row.source.pk in others
    ]
    differences.gone = [row for row in differences.gone if row.source.pk not in others]


def sharing_after(replacement: Replacement, rows: Iterable[ScoredRow]) -> tuple[dict[str, Any], bool]:
    """The entries of its `undo`, and whether the file takes up or lets go of a shared row."""
    others, before = shared_with(_of_colleagues(replacement)), shared_with(replacement.replaced).keys()
    deleted = (row.source.pk for row, listed in replacement.differences.staying if listed is None)
    passed = {str(pk): others[pk].pk for pk in deleted if pk in others}
    shared = records_behind(rows)
    if replacement.in_part:
        return {"shared": sorted(shared.union(before if replacement.differences.changed else ()))}, False
    theirs = {done.pk for done in _of_colleagues(replacement)}
    foreign = {row.source.pk for row in replacement.stored if row.imported in theirs}
    return {"shared": sorted(shared & foreign), "passed": passed}, bool(passed or (before ^ shared) & foreign)


def _of_colleagues(replacement: Replacement) -> list[TableImport]:
    keepers = {done.by_id for done in replacement.replaced}
    return [done for done in replacement.offered if done.by_id not in keepers]
