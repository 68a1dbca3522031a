"""Reviewing a report: remarks beside passages, then the decision."""

from collections.abc import Callable
from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from documents.errors import Refusal
from documents.forms.answering import posted
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.forms.recording import FIELDS, offer_recording
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.todos import last_day
from evaluation.cycle.report import actions
from evaluation.cycle.report.forms import AcceptForm, ExtensionForm, ReviewForm
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.presenters.report import ReportPage
from evaluation.cycle.report.states import MarkKind
from evaluation.cycle.report.transitions import EXTEND, RETURN
from evaluation.cycle.report.views.reading import marking, page_of


@require_GET
def review_report(request: MemberRequest, code: str) -> HttpResponse:
    page = page_of(request, code)
    if not (page.reviewable or page.returnable):
        return redirect("report", code)
    return _review_page(request, page, ReviewForm(report=page.report))


def _review_page(
    request: MemberRequest, page: ReportPage, form: ReviewForm, refusal: Refusal | None = None
) -> HttpResponse:
    form = _with_recording(request, page, form)
    facts = {**_facts(request, page, refused=refusal is not None), "form": form, "refusal": refusal}
    return render(request, "report/review_report.html", facts, status=refusal.status if refusal else 200)


def _with_recording(request: MemberRequest, page: ReportPage, form: ReviewForm) -> ReviewForm:
    return offer_recording(form, request, RETURN, page.report, day=_("Reviewed on"), scans=False)


def _facts(request: MemberRequest, page: ReportPage, *, refused: bool) -> dict[str, object]:
    """Template context; keeps the typed comment after a refusal."""
    return marking(page, request.POST if refused else None)


@require_http_methods(["GET", "POST"])
def remark_on_passage(request: MemberRequest, code: str) -> HttpResponse:
    """Add or remove a mark. The answer is a page with `#passages`, which any page can swap for its own."""
    page = page_of(request, code)
    if request.method == "GET":
        return redirect("review_report", code)
    taken_back = request.POST.get("take_back", "")
    try:
        if taken_back.isdecimal():
            actions.unmark_passage(report=page.report, remark=int(taken_back), by=request.membership)
        else:
            _add_remark(request, page)
    except Refusal as refusal:
        return _marked_page(request, page, refusal)
    return _marked_page(request, page)


def _marked_page(request: MemberRequest, page: ReportPage, refusal: Refusal | None = None) -> HttpResponse:
    """Show the review with what was typed in it, if there is one to make; otherwise show the report."""
    if page.reviewable or (page.returnable and "remarks" in request.POST):
        typed = {"remarks": request.POST.get("remarks", ""), "missing": request.POST.getlist("missing")}
        typed |= {name: request.POST[name] for name in FIELDS if name in request.POST}
        return _review_page(request, page, ReviewForm(initial=typed, report=page.report), refusal)
    if refusal is None:
        return redirect(f"{reverse('report', args=[page.assessment.code])}#passages")
    facts = {**marking(page, request.POST), "refusal": refusal}
    return render(request, "report/report.html", facts, status=refusal.status)


def _add_remark(request: MemberRequest, page: ReportPage) -> None:
    quote, text = (request.POST.get(name, "") for name in ("quote", "about_passage"))
    kind = request.POST.get("kind", MarkKind.COMMENT)
    actions.mark_passage(report=page.report, kind=kind, quote=quote, text=text, by=request.membership)
    if kind != MarkKind.COMMENT and text.strip():  # a comment that was typed beside it is not lost
        actions.mark_passage(report=page.report, kind=MarkKind.COMMENT, quote=quote, text=text, by=request.membership)


@require_POST
def accept_report(request: MemberRequest, code: str) -> HttpResponse:
    page = page_of(request, code)
    message = _("%(name)s's report has been accepted.") % {"name": page.subject.name}
    return _decide(request, page, actions.accept_report, AcceptForm(request.POST, report=page.report), message)


@require_POST
def return_report(request: MemberRequest, code: str) -> HttpResponse:
    page = page_of(request, code)
    message = _("Report returned to %(name)s with your comments.") % {"name": page.subject.name}
    return _decide(request, page, actions.return_report, ReviewForm(request.POST, report=page.report), message)


def _decide(
    request: MemberRequest, page: ReportPage, do: Callable[..., DutyReport], form: ReviewForm, message: str
) -> HttpResponse:
    """Accept or return the report, first saving any passage comment still in the form."""

    def review(**given: object) -> DutyReport:
        if request.POST.get("about_passage", "").strip():
            _add_remark(request, page)
        return do(report=page.report, **given)

    return answer(
        request,
        review,
        _with_recording(request, page, form),
        template="report/review_report.html",
        facts=lambda: _facts(request, page, refused=True),
        message=message,
        then=redirect("report", page.assessment.code),
    )


@require_http_methods(["GET", "POST"])
def extend_report(request: MemberRequest, code: str) -> HttpResponse:
    """Give a later date, with a reason."""
    page = page_of(request, code)
    check_form(request, EXTEND, page.report)
    return answer(
        request,
        partial(actions.extend_report, report=page.report),
        ExtensionForm(posted(request), meetings_end=last_day(page.assessment, Stage.MEETING)),
        template="report/extend_report.html",
        facts={"page": page},
        message=_("New deadline recorded."),
        then=redirect("report", code),
    )


waive_revision = ActionPage(
    actions.waive_revision,
    ReasonForm,
    row=lambda request, code: page_of(request, code).report,
    title=gettext_lazy("Waive the revision"),
    lead=lambda report: report.assessment.subject.name,
    explanation=[
        gettext_lazy("Nobody is asked for this report any more. The version that was returned stays on record.")
    ],
    button=gettext_lazy("Waive the revision"),
    back=lambda report: reverse("report", args=[report.assessment.code]),
    message=gettext_lazy("Saved."),
)
