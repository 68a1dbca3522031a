"""Error messages for appraisal spreadsheet imports, and how points were converted."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.wording import reason_with_cell
from evaluation.base.table_reader.findings import Finding
from evaluation.outcomes.appraisal.rules import CONVERTED
from evaluation.outcomes.points.wording import number

MOST_NAMED = 5


def findings_in_words(findings: Sequence[Finding]) -> str:
    """Describe the first few findings with their row and column, and count the rest."""
    sentences = [
        reason_with_cell(finding) for finding in sorted(findings, key=lambda finding: finding.row)[:MOST_NAMED]
    ]
    if more := len(findings) - MOST_NAMED:
        sentences += [ngettext("%(count)s more", "%(count)s more", more) % {"count": more}] if more > 0 else []
    return join_clauses(sentences)


def conversion_in_words(scores: Mapping[str, Any]) -> str:
    """Empty unless the points among a row's scores were converted to a whole year."""
    if not (converted := scores.get(CONVERTED)):
        return ""
    if converted["term_ended"]:
        words = _("%(earned)s points, converted to a whole year from %(days)s days before the change of term")
    else:
        words = _("%(earned)s points, converted to a whole year from %(days)s days of service")
    return words % {"earned": number(Decimal(converted["earned"])), "days": converted["days"]}
