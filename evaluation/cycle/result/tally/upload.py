"""Turns an uploaded table into figures for the tally form. Of scored ballots, only the sums are kept."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction

from django.utils.translation import gettext as _

from documents.spelling import comparable
from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Comparison, Reading, Record
from evaluation.base.table_reader.sheets import UnreadableFile, open_file
from evaluation.cycle.plan.ballots.words import number_text
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.result.sheets import score_file, totals_file
from evaluation.cycle.result.sheets.questions import Expected, faulty_rows
from evaluation.cycle.result.sheets.reader import read_count_file
from evaluation.cycle.result.sheets.score_ballots import ScoredRow, by_ballot
from evaluation.cycle.result.sheets.score_file import ScoreSheets, agrees
from evaluation.cycle.result.sheets.totals_file import THEIRS, TotalsList
from evaluation.cycle.result.sheets.totals_header import read_count
from evaluation.cycle.result.tally.cells import Cells
from evaluation.cycle.result.tally.file_grading import grade_list, list_votes
from evaluation.cycle.result.tally.typed_ballots import sums_of
from voting.count.marks import SPOILT_SCORE, score_marks
from voting.count.outcomes import ScoreCount
from voting.count.scoring import decimal_text


@dataclass(frozen=True, slots=True)
class TallyReading(Reading):
    """A parsed upload. `cells` maps the tally form's fields to figures; `ballots` has each scored ballot's marks."""

    cells: dict[str, object] = field(default_factory=dict)
    ballots: list[str] = field(default_factory=list)


def ballot_of(names: Sequence[str], rules: Rules, group: str) -> Expected:
    spec, groups = rules.ballot, tuple(each.name for each in rules.voter_groups)
    known = Expected(subjects=tuple(names), group=group if groups else "", groups=groups)
    if spec.is_scored:
        criteria = tuple(criterion.name for criterion in spec.criteria)
        return replace(known, columns=criteria, maxima=spec.maxima)
    return replace(known, columns=tuple(rules.scale), lines=tuple(filter(None, spec.line_names)))


def layout_of(expected: Expected) -> Layout:
    return score_file.layout_for(expected) if expected.maxima else totals_file.layout_for(expected)


def read_tally(
    data: bytes, names: Mapping[str, str], rules: Rules, group: str, answers: Mapping[str, str]
) -> TallyReading:
    """Parse an uploaded tally. `names` maps the code of each subject on the ballot to its name.

    Raises UnreadableTable.
    """
    expected = ballot_of(list(names.values()), rules, group)
    try:
        count = read_count_file(open_file(data), expected, answers, fewest_grades=1)
    except UnreadableFile as unreadable:
        raise UnreadableTable.of(unreadable) from unreadable
    findings, layout = count.findings, layout_of(expected)
    if count.scores:
        values = [(row.row, _values_of(row)) for row in count.scores.rows]
    else:
        values = [(record.row, record.values) for listed in count.totals for record in listed.records]
    shown = [
        column for column in layout.columns if any(own.get(column.field) not in {None, ""} for _row, own in values)
    ]
    records = [Record(row, {column.field: own.get(column.field) for column in shown}) for row, own in values]
    # With several halls or criteria side by side, each column but that of the names may come again.
    subject, *others = layout.columns
    recurring = [subject, *(replace(column, repeats=True) for column in others)]
    reading = TallyReading(replace(layout, columns=recurring), records, findings)
    if faulty_rows(findings):
        return reading
    read = {record.values["name"] for record in records}
    if missing := [name for name in names.values() if name not in read]:
        reason = _("The table has no figures for: %s.") % "、".join(missing)
        findings.warn("refused", 0, reason=reason, missing="、".join(missing))
    present = {code: name for code, name in names.items() if name in read}
    if count.scores:
        _add_scores(reading, count.scores, present, rules)
    else:
        _add_totals(reading, count.totals, present, rules)
    return reading


def _values_of(row: ScoredRow) -> dict[str, object]:
    figures = {name: number_text(score) for name, score in row.scores.items() if score is not None}
    total = _("Invalid") if row.is_invalid else _("abstentions") if row.total is None else number_text(row.total)
    return {"name": row.subject, "ballot": row.ballot, "group": row.group, **figures, "total": total}


def _add_scores(reading: TallyReading, sheets: ScoreSheets, names: Mapping[str, str], rules: Rules) -> None:
    criteria = [criterion.name for criterion in rules.ballot.criteria]
    for rows in by_ballot(sheets.rows).values():
        marks = {row.subject: _marks(row, criteria) for row in rows}
        reading.ballots.append("".join(marks[name] for name in names.values()))
    sums = sums_of(reading.ballots, rules)
    reading.cells.update(returned=sums.returned, invalid=sums.invalid, **Cells(rules).typed(list(names), sums.rows))
    if sheets.stated.issued:
        reading.cells["issued"] = sheets.stated.issued
    subjects: dict[str, list[ScoredRow]] = defaultdict(list)
    for row in sheets.rows:
        subjects[row.subject].append(row)
    for name, counted in zip(names.values(), sums.rows, strict=True):
        if isinstance(counted, ScoreCount):
            reading.totals.extend(_compare_scores(subjects[name], counted, sheets, rules))


def _marks(row: ScoredRow, criteria: Sequence[str]) -> str:
    if row.is_invalid:
        return SPOILT_SCORE * len(criteria)
    return score_marks(None if (score := row.scores[name]) is None else int(score) for name in criteria)


def _compare_scores(rows: list[ScoredRow], counted: ScoreCount, sheets: ScoreSheets, rules: Rules) -> list[Comparison]:
    """Compare the sum of the file's row totals, and the file's mean, with the values that we computed."""
    name, points, comparisons = rows[0].subject, sum(counted.sums), []
    why = _("The scores on the ballots count. Valid: %(valid)s, invalid: %(invalid)s, abstentions: %(blank)s.")
    why %= {"valid": counted.valid, "invalid": counted.invalid, "blank": counted.abstain}
    if stated := [row.stated for row in rows if row.stated is not None and not row.remark]:
        comparisons.append(Comparison(name, number_text(sum(stated, Fraction(0))), str(points), why))
    kept = counted.valid - len(counted.highest) - len(counted.lowest)
    if (mean := sheets.means.get(comparable(name))) and kept > 0:
        ours = Fraction(points - sum(counted.highest) - sum(counted.lowest), kept)
        ours /= len(counted.sums) if rules.ballot.averaged else 1
        theirs = decimal_text(ours) if agrees(mean[1], ours) else mean[1]
        comparisons.append(Comparison(" · ".join((name, _("Mean score"))), theirs, decimal_text(ours), why))
    return comparisons


def _add_totals(reading: TallyReading, lists: list[TotalsList], names: Mapping[str, str], rules: Rules) -> None:
    """Add the totals by grade to `reading`. A wrong sum is only a warning, because the form lets the clerk fix it."""
    cells, codes, checks = Cells(rules), {name: code for code, name in names.items()}, Findings()
    stated: dict[str, set[int | None]] = {"issued": set(), "returned": set()}
    for listed in lists:
        is_choice = len(listed.grades) == 1 and rules.ballot.kind == "choose"
        list_votes(listed, 0, checks) if is_choice else grade_list(listed, None, 0, checks)
        for record in listed.records:
            name, line = str(record.values["name"]), str(record.values["line"])
            key = cells.keys(codes[name])[cells.line_names.index(line)]
            figures = {
                str(at): record.values.get(grade) for at, grade in enumerate(rules.scale) if grade in listed.grades
            }
            figures["blank"] = record.values["abstained"]
            figures["invalid"] = record.values["invalid"] if "invalid" in listed.words else listed.void
            counts = {column: read_count(figure) or 0 for column, figure in figures.items()}
            reading.cells.update({f"{key}-{column}": counts.get(column) for column in cells.columns})
            # the form then uses the number of wholly invalid ballots
            if "invalid" not in listed.words and not listed.void:
                reading.cells[f"{key}-invalid"] = None
            stated["issued"].add(read_count(record.values["issued"]) or listed.issued)
            stated["returned"].add(read_count(record.values["returned"]) or listed.returned)
            reading.totals.extend(_sums_of_halls(record))
            if (theirs := record.values["total"]) is not None:
                added = sum(counts.values())
                ours = (
                    theirs
                    if theirs in {added - counts["invalid"], added - counts["invalid"] - counts["blank"]}
                    else added
                )
                why = _("The votes in the columns count.")
                reading.totals.append(Comparison(" · ".join(filter(None, (name, line))), str(theirs), str(ours), why))
    reading.cells.update({name: next(iter(own)) for name, own in stated.items() if len(own) == 1 and None not in own})
    if len(lists) == 1 and lists[0].void:
        reading.cells["invalid"] = lists[0].void
    for finding in checks.all:
        reading.findings.warn(finding.code, finding.row, finding.column, **finding.facts)


def _sums_of_halls(record: Record) -> list[Comparison]:
    stated = record.values.get(THEIRS)
    if not stated or not isinstance(stated, dict):
        return []
    theirs, ours = ("、".join(str(figures[field]) for field in stated) for figures in (stated, record.values))
    return [Comparison(str(record.values["name"]), theirs, ours, _("The votes in the columns count."))]
