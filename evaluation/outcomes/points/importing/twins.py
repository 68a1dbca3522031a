"""Rows of two ledgers with the same deputy, day and item may be one piece of work, or two. The office says which."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from decimal import Decimal

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.table_reader.findings import Findings
from evaluation.outcomes.points.importing.corrections import StoredRow
from evaluation.outcomes.points.importing.own_totals import ScoredRow
from evaluation.outcomes.points.ledger.entering import LedgerRow
from evaluation.outcomes.points.ledger.entries import Items
from evaluation.outcomes.points.ledger.titles import unmarked
from evaluation.outcomes.points.rules import Table
from evaluation.outcomes.points.wording import number
from evaluation.work.duty.states import RecordState

SAME, DIFFERENT = "同一件事，只计已导入的", "两件事，都计入"  # answers are kept, and read in either language
LONGEST_QUESTION = 71


def same_work(
    rules: Table, rows: Iterable[ScoredRow], stored: Iterable[StoredRow], findings: Findings
) -> Iterator[tuple[ScoredRow, StoredRow]]:
    """Ask about each new row that has a twin among the `stored` ones, and yield the pairs that are the same work.

    The answer is remembered, so that a ledger which comes again is not asked about again.
    """
    items = Items(rules)

    def occasion(row: LedgerRow) -> tuple[int, str, str]:
        line = items.line_of(row.as_fact(""))
        return row.mandate, row.day, line.title if line else row.kind

    rows = [scored for scored in rows if not scored.row.refused]
    days, twins = {(scored.row.mandate, scored.row.day) for scored in rows}, defaultdict(list)
    for record in stored:
        if (record.row.mandate, record.row.day) in days and record.state == RecordState.VERIFIED:
            twins[occasion(record.row)].append(record)
    for scored in rows if twins else ():
        _mandate, day, item = key = occasion(scored.row)
        if not twins[key]:
            continue
        question = f"value:twin:{day} {scored.name} {item[:12]} {_told(scored.row)}"[:LONGEST_QUESTION].rstrip(": ")
        answer = findings.answers.get(question)
        if answer == SAME:
            yield scored, twins[key].pop(0)
        elif answer != DIFFERENT:
            reason = _("%(name)s, %(day)s, %(item)s: is “%(row)s” the same work as “%(other)s”, imported earlier?")
            about = {"name": scored.name, "day": date_format(scored.day), "item": item}
            reason %= {**about, "row": _told(scored.row), "other": _told(twins[key][0].row)}
            findings.warn("refused", 0, reason=reason, question=question, choices=f"{SAME}\n{DIFFERENT}", doubt=1)


def _told(row: LedgerRow) -> str:
    quantity = Decimal(row.quantity)
    return " ".join(filter(None, (unmarked(row.title), row.role, f"×{number(quantity)}" if quantity != 1 else "")))
