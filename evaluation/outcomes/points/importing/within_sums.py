"""A row that comes after a sum for its months is among that sum, or was forgotten. Only the office can tell."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from functools import cache, partial

from django.db.models import Q
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.roster.models import Congress
from evaluation.base.table_reader.findings import Findings
from evaluation.outcomes.points.importing.own_totals import ScoredRow
from evaluation.work.duty.attendance.near_days import kinds_alike, ledger_of
from evaluation.work.duty.attendance.summed_rows import BESIDES
from evaluation.work.duty.kinds import SIGNED
from evaluation.work.duty.models import Record
from evaluation.work.duty.records.row_words import FURTHER, SUMMED, is_sum, kinds_in, may_include, unmarked, with_mark

_AMONG = "已含在其中，不重复计算"  # answers are kept, and read in either language


def _question(scored: ScoredRow) -> str:
    return f"value:within:{scored.row.day} {scored.name[:16]}“{unmarked(scored.row.title)[:24]}”"


def mark_forgotten(rows: Sequence[ScoredRow], findings: Findings) -> None:
    for each in rows:
        if findings.answers.get(_question(each)) == BESIDES:
            each.row = each.row._replace(title=with_mark(each.row.title, FURTHER))


def ask_about_sums(congress: Congress, rows: Sequence[ScoredRow], findings: Findings) -> None:
    """A sum that is in the file again has a question of its own."""
    again, sums = {each.stored.key for each in rows if each.stored}, defaultdict[int, list[Record]](list)
    stored = ledger_of(congress).filter(day__year__in={int(each.row.day[:4]) for each in rows})
    for record in stored.filter(Q(title__endswith=SUMMED) | Q(title__contains="全年")).exclude(kind__in=SIGNED):
        if is_sum(record.title) and f"record:{record.pk}" not in again:
            sums[record.mandate_id].append(record)
    alike = cache(partial(kinds_alike, congress))
    for each in (each for each in rows if each.is_new and each.row.mandate in sums):
        row, day = each.row, date.fromisoformat(each.row.day)
        if row.refused or findings.answers.get(_question(each)) in {_AMONG, BESIDES}:
            continue
        for record in sums[row.mandate]:
            is_alike = alike(day.year, row.kind) & {record.kind, *kinds_in(record.title)}
            is_inside = may_include(record.title, record.day, row.title, day, is_several=float(row.quantity) > 1)
            if (
                is_alike
                and is_inside
                and record.day.year == day.year
                and not (is_sum(row.title) and row.title == record.title)
            ):
                reason = _("%(name)s, %(day)s, %(title)s: does the earlier row “%(sum)s” include this?")
                reason %= {"name": each.name, "day": date_format(day), "title": row.title, "sum": record.title}
                question, choices = _question(each), f"{_AMONG}\n{BESIDES}"
                findings.warn("refused", 0, reason=reason, question=question, choices=choices, doubt=1)
                break
