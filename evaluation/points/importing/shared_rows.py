"""A row in the ledgers of two clerks has one record, which stays until both have deleted it.

An import's `undo` lists under `shared` the records of other imports that its file has too, and under `passed` those
that it deleted, each with the import that has it since.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.core.wording import join_clauses
from evaluation.duty.attendance.near_days import days_near, is_same
from evaluation.duty.models import Record
from evaluation.duty.states import RecordState
from evaluation.points.importing.corrections import POINTS_CELL
from evaluation.points.importing.own_totals import MOST_ROWS, ScoredRow
from evaluation.points.ledger.entering import LedgerRow, records_of
from evaluation.points.models import LedgerImport
from evaluation.roster.importing.differences import Differences, Row
from evaluation.roster.importing.replacing import Replacement
from evaluation.roster.models import Membership, TableImport
from evaluation.table_reader.findings import Findings


def records_behind(rows: Iterable[ScoredRow]) -> set[int]:
    return {int(each.stored.key.removeprefix("record:")) for each in rows if each.stored}


def shared_with(imports: Iterable[TableImport]) -> dict[int, TableImport]:
    return {pk: done for done in imports for pk in done.undo.get("shared", ())}


def file_of(done: TableImport) -> dict[str, str]:
    return {"who": done.by.user.name if done.by else "", "file": done.file_name or _("Spreadsheet")}


def compare_shared(replacement: Replacement) -> None:
    """Either clerk corrects such a row for both, and deletes it only from her own ledger."""
    differences, colleagues = replacement.differences, {done.pk: done for done in _of_colleagues(replacement)}
    theirs = [row for row in replacement.stored if row.imported in colleagues and not row.stays]
    others = shared_with(colleagues.values()) | {row.source.pk: colleagues[row.imported] for row in theirs}
    had = shared_with(replacement.replaced).keys() - records_behind(row.source for row in differences.known)
    dropped = [row for row in differences.gone if row.source.pk in others]
    dropped += [row for row in theirs if row.source.pk in had and not replacement.in_part]
    differences.gone = [row for row in differences.gone if row.source.pk not in others]
    for old in dropped:
        if new := next((new for new in differences.new if _corrects(new.source.row, old.source.row)), None):
            differences.new.remove(new)
            differences.changed.append((old, new))
        else:
            why = _("%(who)s has this row too, in “%(file)s”") % file_of(others[old.source.pk])
            differences.staying.append((replace(old, stays=why), None))
    _rescore(differences, theirs)
    note = _("%(who)s has the row of %(name)s on %(day)s too, in “%(file)s”. Ask for it to be corrected there as well.")
    replacement.notes += [
        note % {"name": old.name, "day": old.source.row.day, **file_of(others[old.source.pk])}
        for old, _new in differences.visibly_changed
        if old.source.pk in others
    ]


def _corrects(new: LedgerRow, old: LedgerRow) -> bool:
    return (new.kind, new.item) == (old.kind, old.item) and (new.mandate == old.mandate or new.day == old.day)


def _rescore(differences: Differences, theirs: list[Row]) -> None:
    """The record keeps its words."""
    stored, known = {row.key: row for row in theirs}, []
    for new in differences.known:
        old, score = stored.pop(new.key, None), new.source.row.checked
        if old and score and old.cells[POINTS_CELL] != new.cells[POINTS_CELL]:
            scored = replace(new.source, row=old.source.row._replace(checked=score))
            differences.changed.append((old, replace(new, source=scored)))
        else:
            known.append(new)
    differences.known = known


def meet_colleagues(by: Membership, rows: Sequence[ScoredRow], findings: Findings) -> bool:
    """Name the rows that a colleague has, and ask about those a few days apart. Returns whether any got her day."""
    theirs = _colleagues_records(by, rows)
    listed = {each.stored.key: each for each in rows if each.stored} if theirs else {}
    both, unlisted, is_moved = [], defaultdict(list), False
    for record in theirs:
        if each := listed.get(f"record:{record.pk}"):
            words = " / ".join(dict.fromkeys((each.row.title, record.title)))
            both.append(f"{each.name} {date_format(record.day)} {words}")
        else:
            unlisted[record.mandate_id, record.kind, record.item, record.role, Decimal(record.quantity)].append(record)
    if both:
        named = join_clauses(both[:MOST_ROWS]) + "…" * (len(both) > MOST_ROWS)
        findings.warn("refused", 0, reason=_("A colleague's ledger has these too. Each counts once: %s.") % named)
    for each in (each for each in rows if unlisted and each.is_new and not each.written_day):
        row = each.row
        alike = unlisted[row.mandate, row.kind, row.item, row.role, Decimal(row.quantity)]
        if same := next((record for record in alike if _is_same_deed(each, record, findings)), None):
            alike.remove(same)
            each.written_day, each.row, is_moved = row.day, row._replace(day=same.day.isoformat()), True
    return is_moved


def _colleagues_records(by: Membership, rows: Sequence[ScoredRow]) -> list[Record]:
    """Of the years of these rows, but none of a colleague whose ledger they are for the most part."""
    ledgers = LedgerImport.objects.filter(congress=by.congress_id, undone_at=None).exclude(by=by).only("by", "years")
    years, kept = {int(each.row.day[:4]) for each in rows}, defaultdict[int | None, list[Record]](list)
    for imported in ledgers:
        if years.intersection(imported.years):
            kept[imported.by_id] += records_of(imported).filter(state=RecordState.VERIFIED).order_by("pk")
    listed = records_behind(rows) if kept else set()
    return [record for own in kept.values() if 2 * sum(each.pk in listed for each in own) < len(own) for record in own]


def _is_same_deed(scored: ScoredRow, record: Record, findings: Findings) -> bool:
    row, day = scored.row, date.fromisoformat(scored.row.day)
    if day not in days_near(record.kind, record.day, record.day):
        return False
    reason = _(
        "%(name)s: “%(row)s” on %(day)s, and in a colleague's ledger “%(title)s” on %(other)s. The same activity?"
    )
    days = {"day": date_format(day), "other": date_format(record.day)}
    reason %= {"name": scored.name, "row": row.title, "title": record.title, **days}
    return is_same(findings, f"value:near:{scored.name} {day} / {record.day} {record.title}"[:71], reason)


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
