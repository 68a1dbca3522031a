"""Questions about a ledger's rows that may be none: one was deleted here, was missed, is a sum, or is written twice."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from functools import cache

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.models import AuditEvent
from evaluation.base.core.wording import join_clauses, join_words
from evaluation.base.roster.models import Congress
from evaluation.base.roster.wording import row_in_sentence, row_label
from evaluation.base.table_reader.findings import Findings
from evaluation.outcomes.points.importing.own_totals import MOST_ROWS, ScoredRow
from evaluation.outcomes.points.rules import Table
from evaluation.work.duty.attendance.missed import BOTH, BY_ATTENDANCE, ask_about_missed, missed_question
from evaluation.work.duty.attendance.near_days import days_called_same, days_near, span_of_activity
from evaluation.work.duty.attendance.summed_rows import Written, marked_sums
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.records.row_words import unmarked
from evaluation.work.duty.states import THERE, ActivityState, Presence
from evaluation.work.duty.transitions import DELETE_RECORD

_LEAVE_OUT, _AGAIN = "不再导入", "重新导入"  # answers are kept, and read in either language


def _ask_about_row(findings: Findings, scored: ScoredRow, reason: str, choices: Sequence[str]) -> str | None:
    row = scored.row
    question = f"value:row:{scored.name[:16]} {row.day} {row.title[:20]} {choices[0]}:"  # the colon: not remembered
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
        return was_deleted and _ask_about_row(findings, scored, reason, (_LEAVE_OUT, _AGAIN)) == _LEAVE_OUT

    return [scored for scored in rows if not stays_out(scored)]


def without_missed(congress_id: int, rules: Table, rows: Sequence[ScoredRow], findings: Findings) -> list[ScoredRow]:
    """Ask about each new row whose deputy missed such an activity, and return the rows that are to be imported."""
    item_of = cache(lambda kind, role="": line.title if (line := rules.counting(kind, role)) else kind)

    def question(scored: ScoredRow) -> str:
        """By the row alone, so that the answer holds when its activity gets another day."""
        return missed_question(
            scored.row.day, scored.name, scored.row.item or item_of(scored.row.kind, scored.row.role)
        )

    new = {
        (row.mandate, item_of(row.kind, row.role), row.day): each
        for each in rows
        if each.is_new and not ((row := each.row).refused or row.item)
    }
    years, far = {int(day[:4]) for _mandate, _item, day in new}, days_called_same(congress_id)
    held = Activity.objects.filter(congress=congress_id, state=ActivityState.HELD, begins_at__year__in=years)
    activities = {each.pk: (each, item_of(each.kind), *span_of_activity(each)) for each in held}
    marked = Attendance.objects.filter(activity__in=activities).order_by("pk").values_list("activity", "mandate")
    for pk, mandate in marked.filter(presence__in=THERE).iterator():
        _activity, item, first, _last = activities[pk]
        new.pop((mandate, item, str(first)), None)
    for pk, mandate in marked.filter(presence=Presence.ABSENT):
        activity, item, first, last = activities[pk]
        for day in (first, *days_near(activity.kind, first, last), *far[first]):
            if scored := new.pop((mandate, item, str(day)), None):
                ask_about_missed(findings, question(scored), activity.title, first, scored.name, BY_ATTENDANCE, BOTH)
    kept = [each for each in rows if not each.is_new or findings.answers.get(question(each)) != BY_ATTENDANCE]
    if count := len(rows) - len(kept):
        findings.warn("refused", 0, reason=_("Rows left out because you chose the attendance list: %s.") % count)
    return kept


def name_identical(rows: Sequence[ScoredRow], findings: Findings) -> None:
    """Rows of one ledger are never taken for each other: a deputy can do a thing twice in a day."""
    alike = defaultdict(list)
    for each in rows:
        if not each.row.refused:
            alike[each.row._replace(day=each.written_day or each.row.day)].append(each)
    repeats = [(row, same) for row, same in alike.items() if len(same) > 1 and any(each.is_new for each in same)]
    named = [
        _("%(name)s, %(day)s, %(title)s (rows %(rows)s)")
        % {
            "name": same[0].name,
            "day": date_format(date.fromisoformat(row.day)),
            "title": unmarked(row.title),
            "rows": join_words(str(row_label(each.place, findings)) for each in same[:MOST_ROWS])
            + "…" * (len(same) > MOST_ROWS),
        }
        for row, same in repeats[:MOST_ROWS]
    ]
    if named:
        reason = _(
            "These rows are identical, and each is scored by itself: %s. If one was written twice by mistake, delete "
            "it and upload the ledger again."
        )
        findings.warn("refused", 0, reason=reason % (join_clauses(named) + "…" * (len(repeats) > MOST_ROWS)))


def mark_sums(congress: Congress, rows: Sequence[ScoredRow], findings: Findings) -> None:
    written = [
        Written(each.place, row.mandate, date.fromisoformat(row.day), row.kind, row.title, float(row.quantity))
        for each in rows
        if not ((row := each.row).refused or row.item)
    ]
    sums = marked_sums(congress, written, findings, place=lambda row: _("row %s, ") % row_in_sentence(row, findings))
    for each in rows:
        if each.place in sums:
            each.row = each.row._replace(title=sums[each.place])
