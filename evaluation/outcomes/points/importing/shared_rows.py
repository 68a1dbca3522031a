"""A row in two ledgers has one record, which stays until it is deleted from both, whoever keeps them.

An import's `undo` lists under `shared` the records of other imports that its file has too, and under `passed` those
that it deleted, each with the import that has it since.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any

from django.utils.translation import gettext as _

from evaluation.base.roster.importing.differences import Row
from evaluation.base.roster.importing.replacing import Replacement
from evaluation.base.roster.models import TableImport
from evaluation.outcomes.points.importing.own_totals import ScoredRow


def records_behind(rows: Iterable[ScoredRow]) -> set[int]:
    return {int(each.stored.key.removeprefix("record:")) for each in rows if each.stored}


def shared_with(imports: Iterable[TableImport]) -> dict[int, TableImport]:
    return {pk: done for done in imports for pk in done.undo.get("shared", ())}


def file_of(done: TableImport) -> dict[str, str]:
    return {"who": done.by.user.name if done.by else "", "file": done.file_name or _("Spreadsheet")}


def compare_shared(replacement: Replacement) -> None:
    """A ledger deletes such a row only from itself. The ledger that imported it corrects it for both."""
    differences, others = replacement.differences, shared_with(_other_ledgers(replacement))
    for old in differences.gone:
        if old.source.pk in others:
            differences.staying.append((_kept_by(others[old.source.pk], old), None))
    differences.staying += _unchangeable(replacement)
    differences.gone = [row for row in differences.gone if row.source.pk not in others]
    note = _("%(who)s has the row of %(name)s on %(day)s too, in “%(file)s”. It needs correcting there as well.")
    replacement.notes += [
        note % {"name": old.name, "day": old.source.row.day, **file_of(others[old.source.pk])}
        for old, _new in differences.visibly_changed
        if old.source.pk in others
    ]


def _unchangeable(replacement: Replacement) -> Iterator[tuple[Row, Row | None]]:
    """Yield the shared rows that another ledger imported and this file drops or changes, each with the file's row."""
    owners, shared = {done.pk: done for done in _other_ledgers(replacement)}, shared_with(replacement.replaced)
    listed = {row.source.stored.key: row for row in replacement.differences.known if row.source.stored}
    for old in replacement.stored:
        if old.imported in owners and old.source.pk in shared:
            new = listed.get(f"record:{old.source.pk}")
            if new is None or new.cells != old.cells:
                yield _kept_by(owners[old.imported], old), new


def _kept_by(ledger: TableImport, row: Row) -> Row:
    return replace(row, stays=_("%(who)s has this row too, in “%(file)s”") % file_of(ledger))


def sharing_after(replacement: Replacement, rows: Iterable[ScoredRow]) -> tuple[dict[str, Any], bool]:
    """The entries of its `undo`, and whether the file takes up or lets go of a shared row."""
    others, before = shared_with(_other_ledgers(replacement)), shared_with(replacement.replaced).keys()
    deleted = (row.source.pk for row, listed in replacement.differences.staying if listed is None)
    passed = {str(pk): others[pk].pk for pk in deleted if pk in others}
    theirs = {done.pk for done in _other_ledgers(replacement)}
    foreign = {row.source.pk for row in replacement.stored if row.imported in theirs}
    shared = records_behind(rows)
    return {"passed": passed, "shared": sorted(shared & foreign)}, bool(passed or (before ^ shared) & foreign)


def _other_ledgers(replacement: Replacement) -> list[TableImport]:
    return [done for done in replacement.offered if done not in replacement.replaced]
