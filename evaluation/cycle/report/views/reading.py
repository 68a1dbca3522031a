"""Read-only report views."""

from django.db.models import Exists, OuterRef
from django.http import HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, render
from django.utils.functional import SimpleLazyObject
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from evaluation.base.core.tables import render_list
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.report.compare import compare
from evaluation.cycle.report.forms import RemarkForm
from evaluation.cycle.report.models import writing_todos
from evaluation.cycle.report.presenters.report import ReportPage
from evaluation.cycle.report.queries import visible_to
from evaluation.cycle.report.tables import ReportsTable
from evaluation.cycle.report.transitions import TAKE_FILES


def page_of(request: MemberRequest, code: str) -> ReportPage:
    """The report of this assessment as the current user may see it, or 404."""
    report = get_object_or_404(visible_to(request.membership), assessment__code=code)
    return ReportPage(report, request.membership)


def marking(page: ReportPage, typed: QueryDict | None = None) -> dict[str, object]:
    """Return what `report/passages.html` needs. `typed` keeps the passage and the comment after a refusal."""

    def form() -> RemarkForm:
        return RemarkForm(typed, paragraphs=[paragraph.text for paragraph in page.paragraphs if paragraph.text])

    return {"page": page, "remark": SimpleLazyObject(form)}


@require_safe
def list_reports(request: MemberRequest) -> HttpResponse:
    """List reports, latest year first. Organisers and group leaders can export."""
    reports = visible_to(request.membership).select_related("accepted")
    is_awaited = Exists(writing_todos(OuterRef("assessment")))
    reports = reports.annotate(is_awaited=is_awaited)  # type: ignore[no-redef]  # it fills the cached property
    table = ReportsTable(reports.order_by("-assessment__plan__year", "assessment__order", "pk"))
    reviews = request.membership.role in {Role.ORGANISER, Role.GROUP_LEADER}
    open_plan = TAKE_FILES.open_to(request.membership).order_by("-year", "-pk").first()
    return render_list(request, table, "report/list_reports.html", {"open_plan": open_plan}, excel=reviews)


@require_safe
def report(request: MemberRequest, code: str) -> HttpResponse:
    return render(request, "report/report.html", marking(page_of(request, code)))


@never_cache
@require_safe
def report_beside(request: MemberRequest, code: str) -> HttpResponse:
    """Return the part of a page that shows this report beside the sheet."""
    return render(request, "report/beside.html", marking(page_of(request, code)))


@require_safe
def compare_versions(request: MemberRequest, code: str, old: int, new: int) -> HttpResponse:
    page = page_of(request, code)
    one = get_object_or_404(page.report.versions, number=old)
    other = get_object_or_404(page.report.versions, number=new)
    facts = {"page": page, "old": one, "new": other, "segments": compare(one.text, other.text)}
    return render(request, "report/compare_versions.html", facts)
