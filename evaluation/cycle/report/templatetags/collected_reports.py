"""The note beside the collected reports (述职报告汇编) on files that are not printed whole."""

from django import template
from django.db.models import F

from evaluation.base.core.wording import join_words
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.collection import incomplete_reports

register = template.Library()


@register.inclusion_tag("report/incomplete_reports.html")
def reports_not_joined(plan: Plan) -> dict[str, object]:
    """Name the deputies whose report is printed as text, and those whose report lacks a chart or a picture."""
    as_text: list[str] = []
    with_gaps: list[str] = []
    versions = incomplete_reports(plan).select_related("report__assessment__mandate__deputy")
    for version in versions.annotate(is_joined=F("original__content__is_joined")):
        names = with_gaps if version.is_joined else as_text
        names.append(version.report.assessment.subject.name)
    return {"as_text": join_words(as_text), "with_gaps": join_words(with_gaps)}
