"""The score sheets of one meeting as an Excel table, in the form that `count_votes` reads. Only their sums are kept."""

from collections.abc import Sequence

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from evaluation.core.wording import join_words, labelled
from evaluation.plan.parameters import Rules
from evaluation.result.score_file import ScoredRow, has_score_sheet, read_scores
from evaluation.roster.errors import UnreadableTable
from evaluation.roster.parsing.cells import squeezed
from evaluation.roster.parsing.findings import Finding, Findings, Severity
from evaluation.roster.parsing.rows import SHEET
from evaluation.roster.parsing.sheets import UnreadableFile, open_file
from evaluation.roster.wording import reason_on_sheet
from voting.marks import SPOILT_SCORE, score_marks

MOST_NAMED = 5


def ballots_in(data: bytes, names: Sequence[str], rules: Rules, group: str) -> list[str]:
    """The marks of each ballot for these subjects. Of a table with several 类别, those of `group`.

    Raises ValidationError.
    """
    rows = _rows(data)
    if rules.voter_groups and (groups := {row.group for row in rows} - {""}):
        rows = [row for row in rows if row.group == squeezed(group)]
        if not rows:
            words = _("This meeting counts “%(group)s”, but the table has only %(groups)s.")
            raise ValidationError(words % {"group": group, "groups": join_words(sorted(groups))})
    subjects = [squeezed(name) for name in names]
    _check_names({squeezed(row.subject) for row in rows}, subjects)
    headings = [_heading(criterion.name, rows[0], rules) for criterion in rules.ballot.criteria]
    ballots: dict[tuple[str, str], dict[str, str]] = {}
    for row in rows:
        ballots.setdefault((row.group, row.ballot), {})[squeezed(row.subject)] = _marks(row, headings)
    blank = score_marks([None] * len(headings))
    return ["".join(ballot.get(subject, blank) for subject in subjects) for ballot in ballots.values()]


def _rows(data: bytes) -> list[ScoredRow]:
    findings = Findings()
    try:
        sheets = open_file(data)
    except UnreadableFile as error:
        raise ValidationError(str(UnreadableTable.of(error))) from None
    if not has_score_sheet(sheets):
        raise ValidationError(_("This table needs the columns 票号 and 对象, and one for each criterion."))
    rows = read_scores(sheets, findings)
    if errors := [finding for finding in findings.all if finding.severity is Severity.ERROR]:
        raise ValidationError([_in_words(finding, findings) for finding in errors[:MOST_NAMED]])
    return rows


def _in_words(finding: Finding, findings: Findings) -> str:
    return labelled(_("Row %s") % (finding.row % SHEET or 1), reason_on_sheet(finding, findings))


def _check_names(in_file: set[str], subjects: Sequence[str]) -> None:
    if differing := sorted(in_file ^ set(subjects)):
        words = _("These names are only in the table or only on this page: %s. Spell them the same in both.")
        raise ValidationError(words % join_words(differing[:MOST_NAMED]))


def _heading(criterion: str, row: ScoredRow, rules: Rules) -> str:
    """The column of this criterion; its heading may add the maximum."""
    if len(row.scores) == len(rules.ballot.criteria) == 1:
        return next(iter(row.scores))
    name = squeezed(criterion)
    for heading in row.scores:
        if heading == name or (heading.startswith(name) and _is_maximum(heading.removeprefix(name))):
            return heading
    raise ValidationError(_("The table has no column for “%s”.") % criterion)


def _is_maximum(words: str) -> bool:
    return not words.strip("()满分:-~0123456789")


def _marks(row: ScoredRow, headings: Sequence[str]) -> str:
    scores = [row.scores[heading] for heading in headings]
    if any(score is not None and score.denominator != 1 for score in scores):
        raise ValidationError(
            _("Row %s has a score that is not a whole number. Check it on the ballot.") % (row.row % SHEET)
        )
    if row.is_invalid:
        return SPOILT_SCORE * len(scores)
    return score_marks(None if score is None else int(score) for score in scores)
