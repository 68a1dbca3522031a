"""Questions about a ledger's new rows that may be none: one was deleted here, or has a corrected day."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.core.models import AuditEvent
from evaluation.duty.transitions import DELETE_RECORD
from evaluation.points.importing.own_totals import ScoredRow
from evaluation.points.ledger.entering import LedgerRow
from evaluation.roster.importing.replacing import FEW_ROWS, Replacement
from evaluation.table_reader.findings import Findings

if TYPE_CHECKING:
    from evaluation.roster.importing.differences import Row

_LEAVE_OUT, _AGAIN, _ANOTHER = "不再导入", "重新导入", "另一条记录"  # answers are kept, and read in either language


def _ask(findings: Findings, scored: ScoredRow, reason: str, choices: Sequence[str]) -> str | None:
    row = scored.row
    question = f"value:row:{scored.name[:16]} {row.day} {row.title[:20]} {choices[0]}:"
    if (answer := findings.answers.get(question)) in choices:
        return answer
    reason %= {"name": scored.name, "day": date_format(date.fromisoformat(row.day)), "title": row.title}
    findings.warn("refused", 0, reason=reason, question=question, choices="\n".join(choices), doubt=1)
    return None


def without_deleted(congress_id: int, rows: Sequence[ScoredRow], findings: Findings) -> list[ScoredRow]:
    """Ask about each new row whose like somebody has deleted, and return the rows that are to be imported."""
    logged = AuditEvent.objects.filter(congress=congress_id, action=DELETE_RECORD.name).values_list("facts", flat=True)
    deleted = {(facts.get("mandate"), facts.get("kind"), facts.get("day")) for facts in logged}
    reason = _("%(name)s, %(day)s, %(title)s: such a record was deleted in the system. Import it again?")

    def stays_out(scored: ScoredRow) -> bool:
        was_deleted = scored.is_new and (scored.row.mandate, scored.row.kind, scored.row.day) in deleted
        return was_deleted and _ask(findings, scored, reason, (_LEAVE_OUT, _AGAIN)) == _LEAVE_OUT

    return [scored for scored in rows if not stays_out(scored)]


def _but_for_day(row: LedgerRow) -> tuple[object, ...]:
    return row.mandate, row.kind, row.item, row.title


def pair_redated(replacement: Replacement, listed: Sequence[ScoredRow]) -> None:
    """Ask whether a new row of a partial ledger corrects the day of a stored one.

    In a longer file, the rows after the last stored day are taken as new.
    """
    chosen, differences = {done.pk for done in replacement.replaced}, replacement.differences
    stored = [row for row in replacement.stored if row.imported in chosen]
    last_day = max(row.source.row.day for row in stored) if len(listed) > FEW_ROWS else date.max.isoformat()
    in_file = {(each.row.mandate, each.row.kind, each.row.day) for each in listed}
    lacking: dict[tuple[object, ...], dict[str, Row]] = defaultdict(dict)
    for row in stored:
        old, day = row.source.row, date.fromisoformat(row.source.row.day)
        if not row.stays and (old.mandate, old.kind, old.day) not in in_file:
            lacking[_but_for_day(old)][f"更正{day.month}月{day.day}日的记录"] = row
    reason = _("%(name)s, %(day)s, %(title)s: is this another record, or a corrected day?")
    for row in list(differences.new):
        if (alike := lacking[_but_for_day(row.source.row)]) and row.source.row.day <= last_day:
            answer = _ask(replacement.reading.findings, row.source, reason, (_ANOTHER, *alike))
            if answer in alike:
                differences.new.remove(row)
                differences.changed.append((alike.pop(answer), row))
