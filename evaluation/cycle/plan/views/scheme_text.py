"""The pages on which a plan is read from a scheme's text, or written as one."""

from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer
from evaluation.base.core.wording import join_clauses, labelled
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions import editing
from evaluation.cycle.plan.actions import read_plan as read_plan_actions
from evaluation.cycle.plan.actions.editing import difference, revision_of
from evaluation.cycle.plan.forms.confirming import ConfirmForm
from evaluation.cycle.plan.forms.uploading import TextForm
from evaluation.cycle.plan.forms.writing import OwnTextForm, WritingForm
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.presenters.plan import PlanPage, change_lines
from evaluation.cycle.plan.recognition import clean
from evaluation.cycle.plan.transitions import CONFIRM, EDIT, READ
from evaluation.cycle.plan.views.common import page_for
from evaluation.cycle.plan.views.scheme_check import SchemeCheck
from evaluation.cycle.plan.wording import words_for

# -- A plan from last year's text: upload it, then compare what was read with its sentences.


@require_http_methods(["GET", "POST"])
def read_plan(request: MemberRequest) -> HttpResponse:
    """Take a Word file or a pasted text; the draft that follows says what was read from which sentence."""
    READ.check(request.membership, request.membership.congress)
    alike = Plan.objects.years().filter(congress=request.membership.congress_id)
    form = TextForm(posted(request), request.FILES or None, alike=alike)
    return answer(
        request,
        lambda by, year, **_sent: read_plan_actions.read_plan(congress=by.congress, year=year, by=by, **form.scheme),
        form,
        template="plan/read_plan.html",
        then=lambda plan: redirect("confirm_scheme", plan.code),
        edits=False,
    )


@require_http_methods(["GET", "POST"])
def confirm_scheme(request: MemberRequest, code: str) -> HttpResponse:
    """Show what was understood in a few lines, beside the questions and the clauses that gave no rule."""
    page = page_for(request, code, CONFIRM)
    get_object_or_404(SchemeText, plan=page.plan)
    form = ConfirmForm(posted(request), plan=page.plan)
    return answer(
        request,
        lambda by, **_typed: read_plan_actions.confirm_scheme(plan=page.plan, by=by, **form.changes()),
        form,
        template="plan/confirm_scheme.html",
        facts={"page": page, "check": SchemeCheck(form)},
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


# -- A draft written as its text.


@require_http_methods(["GET", "POST"])
def write_plan(request: MemberRequest, code: str) -> HttpResponse:
    """The sentences of the 实施方案, with its blanks to fill. `?text=own`: the office's own text, to be revised."""
    page = page_for(request, code, EDIT)
    if request.GET.get("text") == "own" and page.has_former_text:
        own = OwnTextForm(posted(request), plan=page.plan)
        return answer(
            request,
            partial(_save_text, request, page.plan),
            own,
            template="plan/write_plan.html",
            facts=lambda: {"page": page, "to_check": own.to_check()},
            then=lambda following: redirect(following, code),
            edits=page.own_scheme is not None,
        )
    form = WritingForm(posted(request), plan=page.plan)
    return answer(
        request,
        lambda by, **_typed: editing.edit_plan(plan=page.plan, by=by, step="edit_schedule", **form.changes()),
        form,
        template="plan/write_plan.html",
        facts={"page": page},
        then=redirect("choose_deputies", code),
    )


def _save_text(request: MemberRequest, plan: Plan, *, by: Membership, lock_version: int, own_text: str) -> str:
    """Save the text, say what it changed, and return the name of the page that follows."""
    revision = revision_of(plan, clean(own_text))
    changes = change_lines(*difference(plan, revision.parameters, revision.schedule))
    if revision.items:
        changes.append(labelled(_("Content items"), join_clauses(revision.items)))
    kept = [labelled(PARAMETERS[key].label, words_for(key, plan.parameters[key]["value"])) for key in revision.kept]
    editing.edit_plan(plan=plan, lock_version=lock_version, own_text=own_text, by=by)
    if changes:
        messages.success(request, _("The plan now follows the text. %s") % join_clauses(changes))
    if kept:
        messages.warning(request, _("These settings of yours stay, although the text differs. %s") % join_clauses(kept))
    return "confirm_scheme" if revision.asks and clean(own_text) else "plan"
