"""A draft written as its text."""

from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer
from evaluation.base.core.wording import join_clauses, labelled
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.actions.edit_plan import difference
from evaluation.cycle.plan.actions.revision import revision_of
from evaluation.cycle.plan.forms.writing import OwnTextForm, WritingForm
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.presenters.plan import change_lines
from evaluation.cycle.plan.recognition import clean
from evaluation.cycle.plan.transitions import EDIT
from evaluation.cycle.plan.views.common import page_for
from evaluation.cycle.plan.wording import words_for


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
        lambda by, **_typed: actions.edit_plan(plan=page.plan, by=by, step="edit_schedule", **form.changes()),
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
    actions.edit_plan(plan=plan, lock_version=lock_version, own_text=own_text, by=by)
    if changes:
        messages.success(request, _("The plan now follows the text. %s") % join_clauses(changes))
    if kept:
        messages.warning(request, _("These settings of yours stay, although the text differs. %s") % join_clauses(kept))
    return "confirm_scheme" if revision.asks and clean(own_text) else "plan"
