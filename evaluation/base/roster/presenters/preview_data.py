"""A preview for programs: `import_roster --json`."""

from collections.abc import Iterator
from typing import Any

from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.comparing.preview import Preview
from evaluation.base.roster.comparing.steps import ImportStep
from evaluation.base.roster.parsing import Severity
from evaluation.base.roster.wording import doubt_of, reason_on_sheet
from evaluation.base.table_reader.rows import SHEET

FACTS = ("level", "group", "sex", "birth_month", "phone")


def preview_data(preview: Preview) -> dict[str, Any]:
    """The preview as JSON data. Open questions become warnings, and their rows get the safest answer.

    `votes` is null for deputies: their roster says who reports, not who votes.
    """
    headings = preview.parsed.headings
    found = [
        _finding(
            finding.row,
            headings.get(finding.column, finding.column),
            reason_on_sheet(finding, preview.parsed.account),
            error=finding.severity is Severity.ERROR,
        )
        for finding in preview.parsed.findings
    ]
    return {
        "kind": preview.kind,
        "people": [_person(step) for step in preview.steps],
        "findings": [*found, *_questions(preview)],
    }


def refused(*sentences: str) -> dict[str, Any]:
    """The same structure for a file that was rejected."""
    return {"kind": None, "people": [], "findings": [_finding(0, "", "".join(sentences), error=True)]}


def _finding(row: int, column: str, text: str, *, error: bool = False) -> dict[str, Any]:
    """Findings about the whole table are reported at row 1."""
    severity = "error" if error else "warning"
    return {"row": row % SHEET or 1, "column": column or None, "severity": severity, "text": text}


def _person(step: ImportStep[Any, Any]) -> dict[str, Any]:
    row = step.row
    return {
        "name": row.name,
        **{name: getattr(row, name, None) or None for name in FACTS},
        "votes": bool(row.votes) if hasattr(row, "votes") else None,  # a guest who votes does more harm than a question
        "reported": list(getattr(row, "reported", ())) or None,
        **({"started_on": row.started_on} if getattr(row, "started_on", "") else {}),
        "ended_on": getattr(row, "ended_on", None) or None,
    }


def _questions(preview: Preview) -> Iterator[dict[str, Any]]:
    """Yield what the page asks about votes, groups and namesakes, with the form of each answer."""
    for row in (step.row for step in preview.steps if getattr(step.row, "votes", True) is None):
        facts = {"row": row.row, "name": row.name, "reason": doubt_of(row.entitlement)}
        text = _("Does %(name)s vote? %(reason)s Answer with --answer votes:%(row)s=yes or =no.") % facts
        yield _finding(row.row, "", text)
    for group in preview.group_questions:
        if group.is_renamed is None:
            text = _("Has “%(was)s” been renamed “%(now)s”? Answer with --answer %(key)s=yes or =no.")
            yield _finding(group.row, "", text % {"was": group.was, "now": group.now, "key": group.key})
    for question in preview.questions:
        if question.answer is None:
            choices = join_clauses(f"{number}: {marks}" for number, marks in enumerate(question.candidates, start=1))
            facts = {"row": question.row, "name": question.name, "marks": question.marks, "choices": choices}
            text = _(
                "Is %(name)s (%(marks)s) one of these people? %(choices)s. Answer with --answer person:%(row)s= and "
                "the number, or 0 for someone else."
            )
            yield _finding(question.row, "", text % facts)
