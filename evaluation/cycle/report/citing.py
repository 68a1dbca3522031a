"""The passages of reports that the office marked for its papers."""

from collections.abc import Iterable

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.papers import handed_in
from evaluation.cycle.report.queries import citations
from evaluation.cycle.report.quotes import find_quote

Passages = dict[tuple[str, str], tuple[str, ...]]  # by the code of the assessment, and the kind of the mark


@once_per_page
def marked_passages(plan: Plan) -> Passages:
    """Return what papers quote: the marked passages that still stand in their reports, in the reports' order."""
    marks: dict[str, dict[str, list[str]]] = {}
    rows = citations().filter(version__report__assessment__plan=plan)
    for code, kind, quote in rows.values_list("version__report__assessment__code", "kind", "quote"):
        marks.setdefault(code, {}).setdefault(kind, []).append(quote)
    if not marks:
        return {}
    passages: Passages = {}
    for version in handed_in(plan).filter(report__assessment__code__in=marks).select_related("report__assessment"):
        code = version.report.assessment.code
        for kind, quotes in marks[code].items():
            passages[code, kind] = _found_in(version.text, quotes)
    return passages


def _found_in(text: str, quotes: Iterable[str]) -> tuple[str, ...]:
    """Return the quotes that stand in the text. One that is part of another is not quoted twice."""
    standing = {find_quote(quote, text) for quote in quotes} - {""}
    longest = (quote for quote in standing if not any(quote in other for other in standing - {quote}))
    return tuple(sorted(longest, key=text.index))
