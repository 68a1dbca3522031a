"""A row in two ledgers has one record, which stays until it is deleted from both, whoever keeps them.

An import's `undo` lists under `shared` the records of other imports that its file has too, and under `passed` those
that it deleted, each with the import that has it since. Under `corrected` are those of both that it changed,
each with the file's score if that was the change, and the row in words; `alone` then lists the records that
only this ledger had, by which it is known when it comes again.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from django.utils.translation import gettext as _

from evaluation.base.roster.importing.differences import Differences, Row
from evaluation.base.roster.importing.replacing import Replacement
from evaluation.base.roster.models import TableImport
from evaluation.outcomes.points.importing.corrections import POINTS_CELL
from evaluation.outcomes.points.importing.own_totals import ScoredRow
from evaluation.outcomes.points.ledger.entering import LedgerRow


def records_behind(rows: Iterable[ScoredRow]) -> set[int]:
    return {int(each.stored.key.removeprefix("record:")) for each in rows if each.stored}


def shared_with(imports: Iterable[TableImport]) -> dict[int, TableImport]:
    return {pk: done for done in imports for pk in done.undo.get("shared", ())}


def file_of(done: TableImport) -> dict[str, str]:
    return {"who": done.by.user.name if done.by else "", "file": done.file_name or _("Spreadsheet")}


def compare_shared(replacement: Replacement) -> None:
    """Either ledger corrects such a row for both, and deletes it only from itself."""
    differences, ledgers = replacement.differences, {done.pk: done for done in _other_ledgers(replacement)}
    theirs = [row for row in replacement.stored if row.imported in ledgers and not row.stays]
    others = shared_with(ledgers.values()) | {row.source.pk: ledgers[row.imported] for row in theirs}
    had = shared_with(replacement.replaced).keys() - records_behind(row.source for row in differences.known)
    dropped = [row for row in differences.gone if row.source.pk in others]
    dropped += [row for row in theirs if row.source.pk in had]
    differences.gone = [row for row in differences.gone if row.source.pk not in others]
    for old in dropped:
        if new := next((new for new in differences.new if _corrects(new.source.row, old.source.row)), None):
            differences.new.remove(new)
            differences.changed.append((old, new))
        else:
            why = _("%(who)s has this row too, in “%(file)s”") % file_of(others[old.source.pk])
            differences.staying.append((replace(old, stays=why), None))
    _rescore(differences, theirs)
    note = _("%(who)s has the row of %(name)s on %(day)s too, in “%(file)s”. It needs correcting there as well.")
    replacement.notes += [
        note % {"name": old.name, "day": old.source.row.day, **file_of(others[old.source.pk])}
        for old, _new in differences.visibly_changed
        if old.source.pk in others
    ]


def _corrects(new: LedgerRow, old: LedgerRow) -> bool:
    return sum((new.mandate != old.mandate, new.day != old.day, (new.kind, new.item) != (old.kind, old.item))) <= 1


def _new_score(old: Row, new: Row) -> str:
    has_score = len(old.cells) > POINTS_CELL  # an opening balance has none
    is_rescored = has_score and old.key == new.key and old.cells[POINTS_CELL] != new.cells[POINTS_CELL]
    return str(new.source.points) if is_rescored and new.source.points is not None else ""


def _rescore(differences: Differences, theirs: list[Row]) -> None:
    """The record keeps its words."""
    stored, known = {row.key: row for row in theirs}, []
    for new in differences.known:
        old = stored.pop(new.key, None)
        if old and _new_score(old, new):
            scored = replace(new.source, row=new.source.row._replace(title=old.source.row.title))
            differences.changed.append((old, replace(new, source=scored)))
        else:
            known.append(new)
    differences.known = known


def sharing_after(replacement: Replacement, rows: Iterable[ScoredRow]) -> tuple[dict[str, Any], bool]:
    """The entries of its `undo`, and whether the file takes up or lets go of a shared row."""
    others, before = shared_with(_other_ledgers(replacement)), shared_with(replacement.replaced).keys()
    deleted = (row.source.pk for row, listed in replacement.differences.staying if listed is None)
    passed = {str(pk): others[pk].pk for pk in deleted if pk in others}
    theirs = {done.pk for done in _other_ledgers(replacement)}
    foreign = {row.source.pk for row in replacement.stored if row.imported in theirs}
    shared, changed = records_behind(rows), replacement.differences.changed
    of_both = {*others, *before, *foreign}
    corrected = {
        str(old.source.pk): (_new_score(old, new), " ".join(str(cell) for cell in (new.name, *new.cells) if cell))
        for old, new in changed
        if old.source.pk in of_both
    }
    undo: dict[str, Any] = {"passed": passed, "corrected": corrected}
    if corrected:
        chosen = {done.pk for done in replacement.replaced}
        undo["alone"] = sorted({row.source.pk for row in replacement.stored if row.imported in chosen} - of_both)
    return undo | {"shared": sorted(shared & foreign)}, bool(passed or (before ^ shared) & foreign)


def _other_ledgers(replacement: Replacement) -> list[TableImport]:
    return [done for done in replacement.offered if done not in replacement.replaced]
