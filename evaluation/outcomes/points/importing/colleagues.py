"""What the preview of a ledger says and asks about the rows of a colleague's."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.table_reader.findings import Findings
from evaluation.outcomes.points.importing.own_totals import MOST_ROWS, ScoredRow
from evaluation.outcomes.points.importing.shared_rows import file_of, records_behind
from evaluation.outcomes.points.ledger.entering import records_of
from evaluation.outcomes.points.models import LedgerImport
from evaluation.work.duty.attendance.near_days import days_near, is_same
from evaluation.work.duty.models import Record
from evaluation.work.duty.states import RecordState

AS_CORRECTED, AS_LISTED, ANOTHER = "以同事更正的为准", "仍照本表导入", "是另一件事，另行计入"
_AS_SELF_CORRECTED = "以更正后的为准"


def without_corrected(by: Membership, kind: str, rows: list[ScoredRow], findings: Findings) -> list[ScoredRow]:
    """Ask before a row undoes what another ledger of this kind was the last to correct."""
    imports = TableImport.objects.filter(congress=by.congress_id, kind=kind, undone_at=None, undo__has_key="corrected")
    last, resent, listed = {}, set(), records_behind(rows)
    for done in imports.defer("data").order_by("saved_at", "pk"):
        alone = done.undo.get("alone", ())
        if done.by_id == by.pk and 2 * len(listed.intersection(alone)) >= len(alone):
            resent.add(done.pk)
        for old in Record.objects.filter(pk__in=done.undo["corrected"]):
            last[old.mandate_id, old.day.isoformat(), old.kind, old.item] = done, done.undo["corrected"][str(old.pk)]

    def is_outdated(scored: ScoredRow) -> bool:
        done, (score, now) = last[scored.row[:4]]
        if done.pk in resent or not (scored.is_new or (score and Decimal(score) != scored.points)):
            return False
        row = f"{scored.row.day} {scored.row.title}"
        question = f"value:corrected:{done.pk} {scored.name} {scored.row.quantity} {scored.points or 0} {row}"[:71]
        insisting = ANOTHER if scored.is_new else AS_LISTED
        yielding = _AS_SELF_CORRECTED if done.by_id == by.pk else AS_CORRECTED
        if (answer := findings.answers.get(question)) not in {yielding, insisting}:
            reason = _("%(who)s has corrected “%(row)s” of %(name)s in “%(file)s”. Yours still differs from it.")
            reason %= {"name": scored.name, "row": row, **file_of(done)}
            reason += _("It now reads: %(now)s.") % {"now": now}
            choices = f"{yielding}\n{insisting}"
            findings.warn("refused", 0, "", reason=reason, question=question, choices=choices, doubt=1)
        return answer != insisting

    return [each for each in rows if each.row[:4] not in last or not is_outdated(each)]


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
