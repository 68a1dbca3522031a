"""Questions about a ledger's rows that may be none: one was deleted here, or is written twice."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.models import AuditEvent
from evaluation.base.core.wording import join_clauses, join_words
from evaluation.base.roster.wording import row_label
from evaluation.base.table_reader.findings import Findings
from evaluation.outcomes.points.importing.own_totals import MOST_ROWS, ScoredRow
from evaluation.outcomes.points.ledger.titles import unmarked
from evaluation.work.duty.transitions import DELETE_RECORD

_LEAVE_OUT, _AGAIN = "不再导入", "重新导入"  # answers are kept, and read in either language


def _ask_about_row(findings: Findings, scored: ScoredRow, reason: str, choices: Sequence[str]) -> str | None:
    row = scored.row
    question = f"value:row:{scored.name[:16]} {row.day} {row.title[:20]} {choices[0]}:"  # the colon: not remembered
    if (answer := findings.answers.get(question)) in choices:
        return answer
    reason %= {"name": scored.name, "day": date_format(scored.day), "title": row.title}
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


def name_identical(rows: Sequence[ScoredRow], findings: Findings) -> None:
    """Rows of one ledger are never taken for each other: a deputy can do a thing twice in a day."""
    alike = defaultdict(list)
    for each in rows:
        if not each.row.refused:
            alike[each.row].append(each)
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
