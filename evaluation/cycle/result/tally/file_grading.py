"""Checks and grades the totals of a file as the pages do, without a plan or a database."""

from collections import Counter
from dataclasses import dataclass
from typing import cast

from django.utils.translation import gettext as _

from evaluation.base.table_reader.findings import Findings, Severity
from evaluation.base.table_reader.records import Record
from evaluation.cycle.plan.ballots.known_rules import KnownRule
from evaluation.cycle.result.sheets.totals_file import TotalsList
from evaluation.cycle.result.tally.signed_sheet import CELL_AND_REASON
from voting.count.counting import PRESENT_OVER_DUE
from voting.count.rules import GradingRule
from voting.count.totals import SheetTotals, TotalsRow, TotalsRules, check_totals, grade_totals


@dataclass(frozen=True, slots=True)
class GradedRow:
    """The fields are the keys of `count_votes --json`. Without a rule there is no `grade`."""

    name: str
    counts: dict[str, int]
    abstained: int
    invalid: int
    grade: str | None


def grade_list(listed: TotalsList, rule: KnownRule | None, members: int, findings: Findings) -> list[GradedRow]:
    """The rows without an error. `members`: how many may vote; 0 where nobody said."""
    facts = rule.facts(listed.grades) if rule else None
    if facts and not all(step["share"] for step in facts["steps"]):
        reason = _("This rule does not say how to give %(count)s grades (%(grades)s). Choose another rule.")
        about = {"count": len(listed.grades), "grades": "、".join(listed.grades)}
        findings.error("refused", listed.row, reason=reason % about)
        return []
    rules = TotalsRules(grades=listed.grades, grading=GradingRule.of(facts) if facts else None, members=members)
    faulty = {finding.row for finding in findings.all if finding.severity is Severity.ERROR}
    graded = {
        record.row: row
        for record in listed.records
        if record.row not in faulty and (row := _graded(record, listed, rules, findings))
    }
    if listed.returned is None and "returned" not in listed.words:
        _warn_of_other_sums(graded, listed, findings)
    return list(graded.values())


def list_votes(listed: TotalsList, members: int, findings: Findings) -> list[GradedRow]:
    """The rows without an error of a list that has only votes in favour: they need not add up to the ballots."""
    faulty = {finding.row for finding in findings.all if finding.severity is Severity.ERROR}
    heading, rows = listed.grades[0], []
    for record in (record for record in listed.records if record.row not in faulty):
        figures = cast("dict[str, int | None]", record.values)
        row = GradedRow(
            str(record.values["name"]),
            {heading: figures[heading] or 0},
            figures["abstained"] or 0,
            (figures["invalid"] or 0) if "invalid" in listed.words else listed.void,
            None,
        )
        added = row.counts[heading] + row.abstained + row.invalid
        limits = (figures["returned"], listed.returned, figures["issued"], listed.issued, members)
        if added > (most := min(filter(None, limits), default=added)):
            reason = _("This row has %(left)s ballots, but only %(right)s people may vote. Check both figures.")
            findings.error("refused", record.row, listed.words[heading], reason=reason % {"left": added, "right": most})
        else:
            rows.append(row)
    return rows


def _graded(record: Record, listed: TotalsList, rules: TotalsRules, findings: Findings) -> GradedRow | None:
    """Each row is a sheet of its own: a table may hold the votes of several groups."""
    figures = cast("dict[str, int | None]", record.values)
    counts = {grade: figures[grade] or 0 for grade in listed.grades}
    invalid = (figures["invalid"] or 0) if "invalid" in listed.words else listed.void
    row = TotalsRow(tuple(counts.values()), figures["abstained"] or 0, invalid)
    added = row.counted(rules.blank_is).total
    returned = next(stated for stated in (figures["returned"], listed.returned, added) if stated is not None)
    issued = figures["issued"] or listed.issued or returned
    totals = SheetTotals(
        due=rules.members or issued, present=issued, issued=issued, returned=returned, invalid=0, rows=(row,)
    )
    if mistake := _mistake(totals, rules, figures["total"]):
        field, reason = mistake
        findings.error("refused", record.row, listed.words.get(field, listed.words[listed.grades[0]]), reason=reason)
        return None
    grade = grade_totals(totals, rules)[0]["grade"]
    return GradedRow(str(record.values["name"]), counts, row.blank, row.invalid, grade or None)


def _mistake(totals: SheetTotals, rules: TotalsRules, stated: int | None) -> tuple[str, str] | None:
    """The field and the reason. A column 合计 may leave out the invalid marks, or the abstentions as well."""
    row = totals.rows[0]
    marks, added = sum(row.grades), row.counted(rules.blank_is).total
    if not added:
        return "", _("This row has no votes. Enter its figures, or delete the row.")
    if stated not in {None, added, marks + row.blank, marks}:
        reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
        return "total", reason % {"added": added, "stated": stated}
    for discrepancy in check_totals(totals, rules):
        if discrepancy.rule == PRESENT_OVER_DUE:
            reason = _("This row has %(left)s ballots, but only %(right)s people may vote. Check both figures.")
        else:
            reason = str(CELL_AND_REASON[discrepancy.rule][1])
        return "returned", reason % {"left": discrepancy.left, "right": discrepancy.right}
    return None


def _warn_of_other_sums(graded: dict[int, GradedRow], listed: TotalsList, findings: Findings) -> None:
    """Where the file does not say how many ballots came back, the other rows are the only check."""
    sums = {number: sum(row.counts.values()) + row.abstained + row.invalid for number, row in graded.items()}
    for usual, _times in Counter(sums.values()).most_common(1):
        for number, added in sums.items():
            if added != usual:
                reason = _("This row adds up to %(added)s, others to %(usual)s. On one ballot they must be equal.")
                column = listed.words[listed.grades[0]]
                findings.warn("refused", number, column, reason=reason % {"added": added, "usual": usual})
