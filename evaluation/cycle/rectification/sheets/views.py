from functools import partial

from django.contrib import messages
from django.db.models import Count, Exists, Q
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from evaluation.base.core.views import answer, only_for
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.outstanding import outstanding
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import plans_seen_by
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.rectification.adding import add_stage
from evaluation.cycle.rectification.forms.steps import StageForm
from evaluation.cycle.rectification.matters.todos import shows_matters
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.papers.items import DEEDS
from evaluation.cycle.rectification.queries import lists_visible_to, open_earlier_problems
from evaluation.cycle.rectification.sheets.closing import ClosingSheet
from evaluation.cycle.rectification.sheets.measures import MeasuresSheet
from evaluation.cycle.rectification.sheets.one_subject import SubjectSheet
from evaluation.cycle.rectification.sheets.progress import ProgressSheet
from evaluation.cycle.rectification.sheets.unconfirmed import UnconfirmedSheet, unconfirmed_items
from evaluation.cycle.rectification.transitions import DECIDE


@require_http_methods(["GET", "HEAD", "POST"])
@only_for(Role.ORGANISER)
def measures_sheet(request: MemberRequest, code: str) -> HttpResponse:
    sheet = MeasuresSheet(request, _plan(request, code))
    return _answer(request, sheet, "rectification/measures_sheet.html", _("Problems and measures saved."))


@require_http_methods(["GET", "HEAD", "POST"])
def decide_problems(request: MemberRequest, code: str) -> HttpResponse:
    """Answer the sheet of problems and measures for one subject."""
    about = get_object_or_404(lists_visible_to(request.membership), code=code)
    DECIDE.permit(request.membership, about)
    sheet, template = SubjectSheet(request, about), "rectification/decide_problems.html"
    return answer(
        request,
        sheet.save,
        sheet,
        template=template,
        message=_("Decisions saved."),
        then=redirect("list_of_items", code),
    )


@require_http_methods(["GET", "HEAD", "POST"])
@only_for(Role.ORGANISER)
def progress_sheet(request: MemberRequest, code: str) -> HttpResponse:
    sheet = ProgressSheet(request, _plan(request, code))
    return _answer(request, sheet, "rectification/progress_sheet.html", _("Progress recorded."))


@require_http_methods(["GET", "HEAD", "POST"])
@only_for(Role.ORGANISER)
def unconfirmed_sheet(request: MemberRequest) -> HttpResponse:
    items = list(unconfirmed_items(request.membership))
    if not items:
        return redirect("list_items")
    sheet, template = UnconfirmedSheet(request, items), "rectification/unconfirmed_sheet.html"
    return answer(
        request, sheet.save, sheet, template=template, message=_("Progress recorded."), then=redirect("list_items")
    )


@require_POST
@only_for(Role.ORGANISER)
def add_rectification(request: MemberRequest, code: str) -> HttpResponse:
    plan = _plan(request, code)
    return answer(
        request,
        partial(add_stage, plan=plan),
        StageForm(request.POST),
        template="rectification/add_stage.html",
        facts={"plan": plan},
        message=_("Rectification was added to the plan."),
        then=redirect("measures_sheet", code),
    )


def _plan(request: MemberRequest, code: str) -> Plan:
    by = request.membership
    plans = plans_seen_by(by).filter(congress=by.congress_id)
    plans = plans.annotate(has_earlier_problems=Exists(open_earlier_problems(by)), shows_matters=shows_matters())
    return get_object_or_404(plans, code=code)


def _name_overdue(request: MemberRequest, sheet: ProgressSheet) -> None:
    saved = Item.objects.filter(pk__in=[row.item.pk for row in sheet.filled_rows]).order_by("pk")
    if late := [(reverse("item", args=[item.code]), item.title) for item in saved if item.is_late]:
        said = _("These items are overdue. To set a new deadline, open one and choose “Change measure”: {}")
        messages.warning(request, format_html(said, format_html_join(" · ", '<a href="{}">{}</a>', late)))


def _answer(request: MemberRequest, sheet: ClosingSheet, template: str, message: str) -> HttpResponse:
    def then(_rows: int) -> HttpResponse:
        if sheet.closed:
            messages.success(request, _("Lists closed: %(count)s.") % {"count": len(sheet.closed)})
        for line in outstanding(list(sheet.closed)):
            messages.warning(request, line)
        if isinstance(sheet, ProgressSheet):
            _name_overdue(request, sheet)
        return redirect("year_of", sheet.plan.code)

    def facts() -> dict[str, object]:
        papers = Item.objects.filter(assessment__plan=sheet.plan).aggregate(
            notices=Count("pk", filter=Q(is_proposal=False, came_from=None)),
            plans=Count("pk", filter=~Q(measure="")),
            reports=Count("pk", filter=Q(steps__action__in=DEEDS)),
        )
        return {"has": papers, "has_step": has_step(sheet.plan, Stage.RECTIFICATION)}

    return answer(request, sheet.save, sheet, template=template, facts=facts, message=message, then=then)
