"""A plan from last year's text: upload it, then compare what was read with its sentences."""

from functools import partial

from django.contrib import messages
from django.core.files.uploadedfile import UploadedFile
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.extraction import extract_text
from documents.forms.answering import posted
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.forms.confirming import ConfirmForm, TextForm
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.recognition import clean
from evaluation.cycle.plan.schemes.from_text import read
from evaluation.cycle.plan.transitions import CONFIRM, READ
from evaluation.cycle.plan.views.common import page_for


@require_http_methods(["GET", "POST"])
def read_plan(request: MemberRequest) -> HttpResponse:
    """Take a Word file or a pasted text; the draft that follows says what was read from which sentence."""
    READ.check(request.membership, request.membership.congress)
    alike = Plan.objects.years().filter(congress=request.membership.congress_id)
    form = TextForm(posted(request), request.FILES or None, initial={"year": timezone.localdate().year}, alike=alike)
    return answer(
        request,
        _read,
        form,
        template="plan/read_plan.html",
        then=lambda plan: redirect("confirm_scheme", plan.code),
        edits=False,
    )


def _read(by: Membership, year: int, file: UploadedFile | None, text: str) -> Plan:
    """Raises the refusals of `documents.extraction` for a file that cannot be read."""
    name = (file.name or "") if file else ""
    data = file.read() if file else b""
    if file:
        text = extract_text(data, name).text_with_rows
    if year == timezone.localdate().year and read(clean(text)).text.title_year == year + 1:
        year += 1  # the form proposed this year, and the scheme is next year's
    return actions.read_plan(congress=by.congress, text=text, file_name=name, data=data, year=year, by=by)


@require_http_methods(["GET", "POST"])
def confirm_scheme(request: MemberRequest, code: str) -> HttpResponse:
    """Show each rule with its source sentence. Ambiguous rules are questions; missing ones show defaults."""
    page = page_for(request, code, CONFIRM)
    get_object_or_404(SchemeText, plan=page.plan)
    form = ConfirmForm(posted(request), plan=page.plan)
    return answer(
        request,
        lambda by, **_typed: actions.confirm_scheme(plan=page.plan, by=by, **form.changes()),
        form,
        template="plan/confirm_scheme.html",
        facts={"page": page},
        then=partial(_confirmed, request),
    )


def _confirmed(request: MemberRequest, plan: Plan) -> HttpResponse:
    page = PlanPage(plan, request.membership)
    if sentence := page.unsettled_grading:
        messages.warning(request, _("Rules confirmed. Now set the grading rule. Your document says: %s") % sentence)
        return redirect("edit_grading", plan.code)
    if page.goes_down:
        messages.success(request, _("Rules confirmed."))
        return redirect(reverse("send_down", query={"year": plan.year}))
    messages.success(request, _("Rules confirmed. Now choose the deputies."))
    return redirect("choose_deputies", plan.code)
