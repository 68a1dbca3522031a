"""The note beside the collected reports (述职报告汇编) on files that are not printed whole."""

from django import template

from evaluation.base.core.wording import join_words
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.report.collection import printable_reports

register = template.Library()


@register.inclusion_tag("report/incomplete_reports.html")
def reports_not_joined(plan: Plan) -> dict[str, object]:
    """Name the deputies whose report is printed as text, and those whose report lacks a chart or a picture."""
    reports = printable_reports(plan)
    return {
        "as_text": _names([report.version for report in reports if report.is_joined is False]),
        "with_gaps": _names([report.version for report in reports if report.is_joined and report.has_gaps]),
    }


def _names(versions: list[int]) -> str:
    listed = Assessment.objects.filter(report__versions__in=versions).select_related("mandate__deputy")
    return join_words(about.subject.name for about in listed.order_by("order", "pk"))
