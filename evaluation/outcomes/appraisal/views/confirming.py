"""Views on the way to a final appraisal: its rules, deputies' checks and objections, confirming and reopening."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.forms import BaseForm
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.errors import Refusal
from documents.forms.answering import posted
from documents.forms.merging import proposed
from documents.forms.stale_pages import remember
from evaluation.base.core.forms.recording import offer_recording
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.transitions import Transition, allowed, may_record
from evaluation.base.core.undoing.reversals import page_by_code
from evaluation.base.core.views import answer, check_form, only_for, only_who_may
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.outcomes.appraisal.actions import appraising, checking
from evaluation.outcomes.appraisal.actions.checking import is_check_known, usual_deadline
from evaluation.outcomes.appraisal.disclosure import awaits_choice
from evaluation.outcomes.appraisal.errors import TotalHeldBack
from evaluation.outcomes.appraisal.forms.appraisals import (
    AskToCheckForm,
    EndCheckForm,
    ExemptionForm,
    ObjectionForm,
    ReopenForm,
    ReplyForm,
    TableFileForm,
)
from evaluation.outcomes.appraisal.forms.cases import CasesForm
from evaluation.outcomes.appraisal.forms.scheme import SchemeForm
from evaluation.outcomes.appraisal.models import Appraisal, DeputyAppraisal
from evaluation.outcomes.appraisal.presenters.appraisal import AppraisalPage, RowPage, title_of
from evaluation.outcomes.appraisal.queries import (
    appraisals_of,
    awaited_count,
    objections_visible_to,
    rows_visible_to,
    without_score,
)
from evaluation.outcomes.appraisal.states import Unreported
from evaluation.outcomes.appraisal.transitions import (
    ASK_TO_CHECK,
    DECIDE,
    EDIT_SCHEME,
    END_CHECK,
    EXEMPT,
    FINALISE,
    OBJECT,
    REOPEN,
    REPLY,
)
from evaluation.outcomes.appraisal.working_out import follow_records


def _visible_appraisal(request: MemberRequest, code: str) -> Appraisal:
    return get_object_or_404(appraisals_of(request.membership), code=code)


def _appraisal(request: MemberRequest, code: str, transition: Transition[Appraisal]) -> Appraisal:
    appraisal = _visible_appraisal(request, code)
    check_form(request, transition, appraisal)
    return appraisal


def _step(
    request: MemberRequest, appraisal: Appraisal, do: Callable[..., object], form: BaseForm, template: str, message: str
) -> HttpResponse:
    return answer(
        request,
        partial(do, appraisal=appraisal),
        form,
        template=f"appraisal/{template}.html",
        facts={"page": AppraisalPage(appraisal)},
        message=message,
        then=redirect("appraisal", appraisal.code),
    )


@require_http_methods(["GET", "POST"])
@only_who_may(EDIT_SCHEME)
def edit_scheme(request: MemberRequest, code: str) -> HttpResponse:
    appraisal = _appraisal(request, code, EDIT_SCHEME)
    form = SchemeForm(posted(request), scheme=appraisal.scheme)
    return _step(
        request, appraisal, appraising.edit_scheme, form, "edit_scheme", _("Rules saved and scores recalculated.")
    )


@require_http_methods(["GET", "POST"])
@only_who_may(DECIDE)
def decide_cases(request: MemberRequest, code: str) -> HttpResponse:
    appraisal = _appraisal(request, code, DECIDE)
    follow_records(appraisal)
    form = CasesForm(posted(request), appraisal=appraisal)
    return _step(request, appraisal, checking.decide_cases, form, "decide_cases", _("Decision saved."))


@require_http_methods(["GET", "POST"])
@only_who_may(ASK_TO_CHECK)
def ask_to_check(request: MemberRequest, code: str) -> HttpResponse:
    appraisal = _appraisal(request, code, ASK_TO_CHECK)
    follow_records(appraisal)
    day = usual_deadline(appraisal)
    form = AskToCheckForm(
        posted(request), initial={"check_until": day if day == appraisal.check_until else proposed(day)}
    )
    ask = partial(checking.ask_to_check, readers_may_know="readers_may_know" in request.POST)
    return _step(request, appraisal, ask, form, "ask_to_check", _("Deputies have been asked to check."))


@require_http_methods(["GET", "POST"])
@only_who_may(END_CHECK)
def end_check(request: MemberRequest, code: str) -> HttpResponse:
    appraisal = _appraisal(request, code, END_CHECK)
    if not appraisal.is_being_checked:
        return redirect("appraisal", code)

    def end(*, ground: str, **arguments: Any) -> Appraisal:
        return (checking.withdraw_check if ground == "untold" else checking.end_check)(**arguments)

    deputies = appraisal.deputy_appraisals.count()
    form = EndCheckForm(posted(request), deputies=deputies, is_known=is_check_known(appraisal))
    return _step(request, appraisal, end, form, "end_check", _("The check has ended."))


def _conversion_note(appraisal: Appraisal) -> str:
    if not AppraisalPage(appraisal).converts_points:
        return ""
    return _(
        "Points are converted by days of service again. "
        "After a change of term, service counts until the term ended, so every score may change."
    )


reopen_appraisal = ActionPage(
    appraising.reopen_appraisal,
    ReopenForm,
    row=_visible_appraisal,
    guard=only_who_may(REOPEN),
    title=gettext_lazy("Reopen appraisal"),
    lead=gettext_lazy(
        "The results are taken back and counted afresh, and deputies are told. "
        "The old results and your reason are kept."
    ),
    explanation=[_conversion_note],
    button=gettext_lazy("Reopen appraisal"),
    back=page_by_code("appraisal"),
    trail=title_of,
    message=gettext_lazy("Appraisal reopened."),
)


@require_safe
@only_who_may(FINALISE)
def confirm_appraisal(request: MemberRequest, code: str) -> HttpResponse:
    """The figures as they would be fixed, with whatever speaks against it."""
    appraisal, obstacle = _appraisal(request, code, FINALISE), None
    follow_records(appraisal)
    try:
        appraising.check_finalising(appraisal)
        appraising.check_complete(appraisal)
    except Refusal as refusal:
        obstacle = str(refusal)
    context: dict[str, object] = {
        "page": AppraisalPage(appraisal),
        "obstacle": obstacle,
        "job": awaited_count(appraisal),
    }
    if without_score(appraisal).exclude(unreported=Unreported.OPEN).exists():
        context["form"] = TableFileForm()
    results = list(appraisal.deputy_appraisals.order_by("mandate").values_list("mandate", "total", "band", "honour"))
    return render(request, "appraisal/confirm.html", {**context, "results": results})


@require_safe
@only_for(Role.DEPUTY)
def own_appraisal(request: MemberRequest, code: str) -> HttpResponse:
    """Where a notification leads. While the appraisal is being corrected, to the duty file."""
    by = request.membership
    own = DeputyAppraisal.objects.filter(appraisal__code=code, mandate__deputy=by.deputy_id or 0)
    row = get_object_or_404(own.order_by("pk")[:1])
    if rows_visible_to(by).filter(pk=row.pk).exists():
        return redirect("deputy_appraisal", code, row.mandate_id)
    return redirect("duty_file", row.mandate_id)


@require_safe
def appraisal_objection(request: MemberRequest, number: int) -> HttpResponse:
    """Where the office's to-do leads."""
    objection = get_object_or_404(objections_visible_to(request.membership), pk=number)
    return redirect("deputy_appraisal", objection.appraisal.code, objection.mandate_id)


def _row(request: MemberRequest, code: str, number: int) -> DeputyAppraisal:
    return get_object_or_404(rows_visible_to(request.membership), appraisal__code=code, mandate=number)


def _context(request: MemberRequest, row: DeputyAppraisal) -> dict[str, object]:
    """Raises TotalHeldBack: results or rules may have changed since the deputies were asked to check."""
    by, page = request.membership, RowPage(row, request.membership)
    if by.role == Role.DEPUTY and row.averaged and not row.appraisal.finalised_at and awaits_choice(row.appraisal):
        raise TotalHeldBack
    context: dict[str, object] = {"page": page, "is_own": by.role == Role.DEPUTY}
    if allowed(by, EXEMPT, row):
        exemption = ExemptionForm(initial={"is_exempt": bool(row.exempt), "reason": row.exempt})
        address = reverse("deputy_appraisal", args=[row.appraisal.code, row.mandate_id])
        context["exemption"] = remember(request, exemption, address=address)
    if allowed(by, OBJECT, row) or may_record(by, OBJECT, row):
        context["objection"] = offer_recording(ObjectionForm(), request, OBJECT, row)
    if page.waiting and allowed(by, REPLY, page.waiting):
        context["reply"] = ReplyForm()
    return context


@require_safe
def deputy_appraisal(request: MemberRequest, code: str, number: int) -> HttpResponse:
    row = _row(request, code, number)
    counted = follow_records(row.appraisal)
    row = row if row.appraisal.finalised_at else _row(request, code, number)
    return render(request, "appraisal/deputy_appraisal.html", _context(request, row) | {"counted": counted})


def _on_row(
    request: MemberRequest, row: DeputyAppraisal, do: Callable[..., object], name: str, form: BaseForm, message: str
) -> HttpResponse:
    return answer(
        request,
        do,
        form,
        template="appraisal/deputy_appraisal.html",
        message=message,
        facts=lambda: _context(request, row) | {name: form},
        then=redirect("deputy_appraisal", row.appraisal.code, row.mandate_id),
    )


@require_POST
@only_who_may(EXEMPT)
def set_exemption(request: MemberRequest, code: str, number: int) -> HttpResponse:
    row = _row(request, code, number)
    check_form(request, EXEMPT, row)
    do = partial(checking.set_exemption, row=row)
    return _on_row(request, row, do, "exemption", ExemptionForm(request.POST), _("Decision saved."))


@require_POST
def object_to_appraisal(request: MemberRequest, code: str, number: int) -> HttpResponse:
    row = _row(request, code, number)
    check_form(request, OBJECT, row)
    form, do = offer_recording(ObjectionForm(request.POST), request, OBJECT, row), checking.object_to_appraisal
    return _on_row(request, row, partial(do, row=row), "objection", form, _("The objection is waiting for a reply."))


@require_POST
@only_who_may(REPLY)
def reply_to_appraisal_objection(request: MemberRequest, number: int) -> HttpResponse:
    objection = get_object_or_404(objections_visible_to(request.membership), pk=number)
    check_form(request, REPLY, objection)
    row, do = _row(request, objection.appraisal.code, objection.mandate_id), checking.reply_to_objection
    return _on_row(
        request,
        row,
        partial(do, objection=objection),
        "reply",
        ReplyForm(request.POST),
        _("The deputy can now read the reply."),
    )
