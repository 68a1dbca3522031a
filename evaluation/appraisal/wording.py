"""Error messages for appraisal spreadsheet imports."""

from collections.abc import Sequence

from django.utils.functional import Promise
from django.utils.translation import gettext, ngettext
from django.utils.translation import gettext_lazy as _

from evaluation.core.wording import join_clauses
from evaluation.roster.parsing import Finding
from evaluation.roster.parsing.rows import SHEET
from evaluation.roster.wording import reason_of

REASONS: dict[str, Promise] = {
    "points_unreadable": _("“%(value)s” is not a score. Enter a number."),
    "rating_unreadable": _("“%(value)s” is not a number between 0 and 100."),
    "year_unreadable": _("“%(value)s” is not a year. Enter a year like 2025."),
    "person_unknown": _("%(value)s is not on the roster, or several people have that name."),
}
MOST_NAMED = 5


def findings_in_words(findings: Sequence[Finding]) -> str:
    """Describe the first few findings with their row and column, and count the rest."""
    sentences = [_in_words(finding) for finding in sorted(findings, key=lambda finding: finding.row)[:MOST_NAMED]]
    if more := len(findings) - MOST_NAMED:
        sentences += [ngettext("%(count)s more", "%(count)s more", more) % {"count": more}] if more > 0 else []
    return join_clauses(sentences)


def _in_words(finding: Finding) -> str:
    text = str(REASONS[finding.code]) % finding.facts if finding.code in REASONS else reason_of(finding)
    facts = {"row": finding.row % SHEET, "column": finding.column, "text": text}
    return gettext("Row %(row)s, %(column)s: %(text)s") % facts if finding.column else text
