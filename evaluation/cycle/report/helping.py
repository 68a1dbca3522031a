"""What the editor's buttons make of a report's text."""

from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

from django.utils.translation import gettext_lazy as _

from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import SubjectKind
from evaluation.cycle.report.from_records import with_left_open, with_records
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.open_points import left_open
from evaluation.cycle.report.outline import end_of_heading, with_outline
from evaluation.cycle.report.papers import duty_report
from evaluation.cycle.report.queries import deeds_of
from evaluation.cycle.report.start import started_report, without_answered

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise


class Help(NamedTuple):
    changed: Callable[[DutyReport], str]
    done: StrOrPromise
    nothing_to_do: StrOrPromise


def _headings(report: DutyReport) -> list[str]:
    return [item.text for item in report.assessment.plan.content_items.all()]


def _is_of_unit(report: DutyReport) -> bool:
    return report.assessment.kind in {SubjectKind.DEPARTMENT, SubjectKind.MATTER}


def _you(report: DutyReport) -> str:
    return "本单位" if _is_of_unit(report) else "您"


def _started(report: DutyReport) -> str:
    """Words that were typed before the button was pressed stay, after the opening."""
    paper, assessment = duty_report(report), report.assessment
    if any(end_of_heading(report.text, heading) for heading in _headings(report)):
        return report.text
    rules = rules_of(assessment.plan)
    opening = (
        "现将有关工作情况报告如下。"
        if _is_of_unit(report)
        else f"我是{assessment.subject.plain_name}。现将我{paper.period}的履职情况报告如下。"
    )
    return started_report(
        greeting=paper.greeting,
        opening=f"{opening}\n{report.text.strip()}".strip(),
        items=_headings(report),
        deeds=deeds_of(assessment),
        left_open=left_open(assessment),
        you=_you(report),
        word_minimum=rules.word_minimum,
        word_limit=rules.word_limit,
        minutes_limit=rules.minutes_limit,
    )


def _with_records(report: DutyReport) -> str:
    text = with_records(report.text, _headings(report), deeds_of(report.assessment))
    return with_left_open(text, left_open(report.assessment))


HELP = {
    "start": Help(
        _started,
        _("Here is a start. Answer each question in your own words; the answer takes its place."),
        _("The report has been started already."),
    ),
    "records": Help(
        _with_records,
        _("Your duty records are now in the text, under their headings."),
        _("There are no more duty records for this reporting period."),
    ),
    "outline": Help(
        lambda report: with_outline(report.text, _headings(report), you=_you(report)),
        _("The missing headings are now at the end of the text, each with a question."),
        _("No heading is missing."),
    ),
    "answered": Help(
        lambda report: without_answered(report.text, _headings(report)),
        _("The questions that you answered have been removed."),
        _("No question has an answer beside it or below it yet."),
    ),
}
