"""Data for the collected reports (述职报告汇编): what each uploaded file shows, or else the report's text."""

from typing import NamedTuple

from django.db.models import Q

from documents.blocks import Gap, TextBlock, blocks_as_data, blocks_from, without_tables
from documents.errors import Refusal
from documents.extraction import extract_blocks
from documents.facts import DutyReport as DutyReportPaper
from documents.facts import ReportCollection, Round
from documents.facts.collection import BoundReport, ListedReport
from evaluation.base.core.forms.scans import is_picture_or_pdf
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.parties import voters_of
from evaluation.cycle.plan.queries import rules_of, taking_part
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.report.models import OriginalContent, ReportOriginal, ReportVersion
from evaluation.cycle.report.papers import handed_in
from evaluation.cycle.report.states import ReportState


def content_of(original: ReportOriginal) -> OriginalContent:
    """Return what the file shows. A job reads it after the upload; if none has, it is read and stored here."""
    if stored := OriginalContent.objects.filter(original=original).first():
        return stored
    try:
        with original.file.open("rb") as file:
            data = file.read()
    except OSError:  # nothing is stored, because the file may be restored
        return OriginalContent(is_joined=False)
    try:
        blocks = () if is_picture_or_pdf(data) else extract_blocks(data)
    except Refusal:
        blocks = ()
    gaps = [isinstance(block, Gap) for block in without_tables(blocks)]
    is_joined = not all(gaps)
    read = {"blocks": blocks_as_data(blocks) if is_joined else [], "is_joined": is_joined, "has_gaps": any(gaps)}
    return OriginalContent.objects.get_or_create(original=original, defaults=read)[0]


class PrintableReport(NamedTuple):
    """The ID of a version, and what its `OriginalContent` says. That is None where no file was read."""

    version: int
    is_joined: bool | None
    has_gaps: bool | None


@once_per_page
def printable_reports(plan: Plan) -> list[PrintableReport]:
    """Return the versions that have a text, or a file that is known to show something."""
    versions = handed_in(plan, with_paper=True).filter(Q(on_paper=False) | Q(original__content__is_joined=True))
    rows = versions.values_list("pk", "original__content__is_joined", "original__content__has_gaps")
    return [PrintableReport(*row) for row in rows]


def report_collection(plan: Plan) -> ReportCollection:
    """述职报告汇编. Its contents also list the reports that exist only on paper."""
    shared, greeting = round_of(plan), voters_of(plan.congress, rules_of(plan)).greeting
    handed = handed_in(plan, with_paper=True).select_related("report__assessment__mandate__deputy", "original")
    versions = {version.report.assessment_id: version for version in handed}
    listed = Q(pk__in=versions)
    if Stage.DRAFTING in plan.on_paper:  # the whole stage was done on paper, and nobody has to enter the reports
        listed |= Q(report=None) | Q(report__state=ReportState.DRAFTING)
    reports: list[BoundReport] = []
    contents = []
    for about in taking_part(plan).filter(listed).select_related("mandate__deputy").order_by("order", "pk"):
        version = versions.get(about.pk)
        bound = _bound(version, len(reports) + 1, shared, greeting) if version else None
        reports += [bound] if bound else []
        contents.append(ListedReport(name=about.subject.plain_name, post=about.subject.post, is_on_paper=not bound))
    return ReportCollection(round=shared, made_on=None, reports=tuple(reports), contents=tuple(contents))


def _bound(version: ReportVersion, number: int, shared: Round, greeting: str) -> BoundReport | None:
    """Return the report as it is printed, or None if there is nothing to print."""
    subject = version.report.assessment.subject
    blocks = blocks_from(content_of(version.original).blocks) if version.original else ()
    if version.on_paper and not blocks:
        return None
    text = version.text or "\n".join(block.text for block in without_tables(blocks) if isinstance(block, TextBlock))
    report = DutyReportPaper(
        round=shared, made_on=None, deputy=subject.plain_name, period="", text=text, greeting=greeting
    )
    return BoundReport(
        number=number,
        name=subject.plain_name,
        post=subject.post,
        salutation=report.salutation,
        lines=report.lines,
        text=text,
        blocks=blocks,
        is_uploaded=version.original is not None,
    )
