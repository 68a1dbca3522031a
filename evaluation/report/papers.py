"""Data for the duty report document."""

from documents.facts import DutyReport as DutyReportPaper
from evaluation.plan.days import day_of
from evaluation.plan.papers import about, period_words, round_of
from evaluation.plan.parties import voters_of
from evaluation.plan.queries import rules_of
from evaluation.report.models import DutyReport


def duty_report(report: DutyReport) -> DutyReportPaper:
    """述职报告 with its cover; the accepted version, or the working text while it is a draft."""
    assessment = report.assessment
    rules = rules_of(assessment.plan)
    version = report.accepted
    return DutyReportPaper(
        round=round_of(assessment.plan),
        made_on=day_of(version.saved_at) if version else None,
        **about(assessment),
        period=period_words(rules, assessment.plan.year, assessment.plan.subjects),
        text=version.text if version else report.text,
        greeting=voters_of(assessment.plan.congress, rules).greeting,
        words=version.words_high if version else 0,
    )
