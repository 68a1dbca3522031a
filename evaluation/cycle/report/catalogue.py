"""The duty report as a paper, once it has a version of record. One submitted on paper has no text to print."""

from collections.abc import Iterator
from functools import partial

from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry, Offer, deputy_papers, plan_papers
from evaluation.cycle.report.collection import printable_reports, report_collection
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.papers import duty_report, version_of_record


@deputy_papers.register(order=10, kinds={"duty_report"})
def accepted_report(assessment: Assessment) -> Iterator[Offer]:
    report = DutyReport.objects.filter(assessment=assessment).select_related("accepted").first()
    if report is None:
        return
    report.assessment = assessment  # with its plan, which is read already
    if (version := version_of_record(report)) and not version.on_paper:
        yield Offer("duty_report", partial(duty_report, report, version))


@plan_papers.register(order=25)
def all_reports(plan: Plan) -> Iterator[Entry]:
    if plan.is_about_deputies and printable_reports(plan):
        yield Entry("report_collection", "report_collection", "", partial(report_collection, plan))
