"""Data for the duty report document."""

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from documents.facts import DutyReport as DutyReportPaper
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.papers.facts import about, period_words, round_of
from evaluation.cycle.plan.parties import voters_of
from evaluation.cycle.plan.queries import rules_of, taking_part
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.report.models import DutyReport, ReportOriginal, ReportVersion
from evaluation.cycle.report.states import ReportState


def version_of_record(report: DutyReport) -> ReportVersion | None:
    """The accepted version; else the last that was submitted, once the work has gone on without its review."""
    if report.accepted or report.state == ReportState.DRAFTING:
        return report.accepted
    plan = report.assessment.plan
    is_over = plan.state in {PlanState.SEALED, PlanState.FINISHED} or Stage.REVIEW in plan.on_paper
    return report.versions.filter(submitted=True).last() if is_over or hasattr(report.assessment, "result") else None


def original_of_record(assessment: Assessment) -> ReportOriginal | None:
    """The file in which the version of record arrived. It stands in the place of the generated paper."""
    kept = DutyReport.objects.filter(assessment=assessment, originals__isnull=False)
    report = kept.select_related("accepted__original").first()
    if report is None:
        return None
    report.assessment = assessment
    version = version_of_record(report)
    return version.original if version else None


def duty_report(report: DutyReport, version: ReportVersion | None = None) -> DutyReportPaper:
    """述职报告 with its cover; this version, else the accepted one, or the working text while it is a draft."""
    assessment = report.assessment
    rules = rules_of(assessment.plan)
    version = version or report.accepted
    return DutyReportPaper(
        round=round_of(assessment.plan),
        made_on=day_of(version.saved_at) if version else None,
        **about(assessment),
        period=period_words(rules, assessment.plan.year, assessment.plan.subjects),
        text=version.text if version else report.text,
        greeting=voters_of(assessment.plan.congress, rules).greeting,
        words=version.words_high if version else 0,
    )


def handed_in(plan: Plan, *, with_paper: bool = False) -> QuerySet[ReportVersion]:
    """Return each report's accepted text, or the last that was submitted, in the order of the plan's list.

    A report that was returned has none. One that came on paper is left out, unless `with_paper` is set.
    """
    later = ReportVersion.objects.filter(report=OuterRef("report"), submitted=True, pk__gt=OuterRef("pk"))
    is_last = Q(report__accepted=None, submitted=True) & ~Q(Exists(later))
    versions = ReportVersion.objects.filter(
        Q(report__accepted=F("pk")) | is_last, report__assessment__in=taking_part(plan)
    )
    versions = versions.filter(report__state__in=(ReportState.SUBMITTED, ReportState.ACCEPTED))
    listed = versions if with_paper else versions.exclude(on_paper=True)
    return listed.order_by("report__assessment__order", "report__assessment")
