"""Reads a file of totals or of scored ballots, for both the tally page and the `count_votes` command."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.excerpts import guess_excerpt
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import chosen_fields
from evaluation.base.table_reader.sheets import Sheet
from evaluation.cycle.result.sheets.columns import SUBJECT
from evaluation.cycle.result.sheets.groups import ask_about_other_sheets, pass_over_other_sheets, without_other_halls
from evaluation.cycle.result.sheets.questions import Expected
from evaluation.cycle.result.sheets.score_file import ScoreSheets, has_score_sheet, read_score_sheets
from evaluation.cycle.result.sheets.totals_file import TotalsList, read_totals, with_entries_of_ballot, with_halls_added


@dataclass(frozen=True, slots=True)
class CountFile:
    """A parsed file, with either `scores` or `totals`. Neither may be counted if `findings` has an error."""

    findings: Findings
    scores: ScoreSheets | None = None
    totals: list[TotalsList] = field(default_factory=list)


def read_count_file(
    sheets: Sequence[Sheet], expected: Expected, answers: Mapping[str, str], *, fewest_grades: int = 2
) -> CountFile:
    """Parse the worksheets as totals or as scored ballots. If `expected` describes a ballot, that decides which.

    `answers` holds the user's answers from the preview, or from `--answer`.
    """
    findings = Findings()
    findings.answers, findings.awaited = dict(answers), set(map(squeezed, expected.subjects))
    pass_over_other_sheets(sheets, expected, findings)
    if bool(expected.maxima) if expected.is_ballot else has_score_sheet(sheets):
        scores = read_score_sheets(sheets, findings, expected)
        ask_about_other_sheets(expected, findings)
        _offer_columns(sheets, findings)
        return CountFile(findings, scores=scores)
    lists = read_totals(sheets, findings, fewest_grades=fewest_grades, expected=expected)
    ask_about_other_sheets(expected, findings)
    _offer_columns(sheets, findings)
    if expected.is_ballot:
        lists = with_entries_of_ballot(without_other_halls(lists, expected, findings), expected, findings)
    return CountFile(findings, totals=with_halls_added(lists, expected, findings))


def _offer_columns(sheets: Sequence[Sheet], findings: Findings) -> None:
    """If no list was found, keep the likeliest table, so that somebody can name its columns in the preview."""
    if not findings.excerpts:
        names = dict.fromkeys(SUBJECT.words, "name") | chosen_fields(findings.answers)
        findings.excerpts += guess_excerpt(sheets, names)
