"""Questions about a ledger's new rows that may be none: one was deleted here, was missed, or has a corrected day."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Exists, OuterRef
from django.db.models.functions import TruncDate
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.core.models import AuditEvent
from evaluation.duty.attendance.missed import BOTH, BY_ATTENDANCE, ask_about_missed
from evaluation.duty.attendance.near_days import span_of_activity
from evaluation.duty.models import Activity, Attendance
from evaluation.duty.states import THERE, ActivityState, Presence
from evaluation.duty.transitions import DELETE_RECORD
from evaluation.points.importing.own_totals import ScoredRow
from evaluation.points.ledger.entering import LedgerRow
from evaluation.points.rules import Table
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


def without_missed(congress_id: int, rules: Table, rows: Sequence[ScoredRow], findings: Findings) -> list[ScoredRow]:
    """Ask about each activity that the deputy of a new row missed, and return the rows that are to be imported."""
    new: dict[int, list[ScoredRow]] = defaultdict(list)
    for scored in rows:
        if scored.is_new and not (scored.row.refused or scored.row.item):
            new[scored.row.mandate].append(scored)
    came = Attendance.objects.filter(
        mandate=OuterRef("mandate"), presence__in=THERE, activity__kind=OuterRef("activity__kind"),
        activity__begins_at__date=OuterRef("day"),
    )  # fmt: skip
    absences = Attendance.objects.annotate(day=TruncDate("activity__begins_at")).filter(
        ~Exists(came), activity__congress=congress_id, activity__state=ActivityState.HELD, presence=Presence.ABSENT,
        activity__begins_at__year__in={int(each.row.day[:4]) for own in new.values() for each in own},
    )  # fmt: skip
    missed: dict[Activity, list[ScoredRow]] = defaultdict(list)
    for absence in absences.prefetch_related("activity").order_by("activity"):
        first, last = map(date.isoformat, span_of_activity(activity := absence.activity))
        for scored in new[absence.mandate_id]:
            row = scored.row
            if first <= row.day <= last and rules.counting(row.kind, row.role) == rules.counting(activity.kind):
                missed[activity].append(scored)
    left_out = set[int]()
    for activity, own in missed.items():
        day, names = span_of_activity(activity)[0], sorted({each.name for each in own})
        if ask_about_missed(findings, activity.title, day, names, BY_ATTENDANCE, BOTH) == BY_ATTENDANCE:
            left_out.update(map(id, own))
    return [scored for scored in rows if id(scored) not in left_out]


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
