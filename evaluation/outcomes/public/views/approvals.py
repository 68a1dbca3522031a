"""The office decides which suggestions and replies appear in public."""

from typing import Any

from django.contrib import messages
from django.db.models import F
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_safe
from django_tables2 import A

from documents.forms.answering import posted
from evaluation.base.core.tables import Column, Table, render_list
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.outcomes.public import actions
from evaluation.outcomes.public.forms import ApprovalForm
from evaluation.outcomes.public.preview import Preview
from evaluation.outcomes.public.queries import awaiting_approval, publishable
from evaluation.outcomes.public.transitions import APPROVE
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import visible_to

TEMPLATE = "public/approve_suggestion.html"
TABS = {
    "waiting": gettext_lazy("Awaiting approval"),
    "public": gettext_lazy("Approved for the public"),
    "withheld": gettext_lazy("Withheld"),
}


class ApprovalsTable(Table):
    list_key = "public.approvals"
    title = gettext_lazy("Approve suggestions for the public pages")
    search = ("title__contains",)
    name = Column(gettext_lazy("Title"), accessor="title", linkify=("approve_suggestion", [A("code")]))
    number = Column(gettext_lazy("Suggestion number"))
    from_voters = Column(gettext_lazy("Origin of the text"))

    def render_from_voters(self, record: Suggestion) -> str:
        return _("May hold a voter's words") if record.from_voters else _("Deputy")


@require_safe
def list_approvals(request: MemberRequest) -> HttpResponse:
    by = request.membership
    APPROVE.permit_role(by)
    show = request.GET.get("show", "")
    if show in {"public", "withheld"}:
        rows = publishable(by.congress_id).filter(approval__is_public=show == "public")
        rows = rows.filter(approval__version=F("lock_version"))
    else:
        show, rows = "waiting", awaiting_approval(by.congress_id)
    table = ApprovalsTable(rows.defer("situation", "proposal").order_by("-pk"))
    return render_list(request, table, "public/list_approvals.html", {"show": show, "tabs": TABS.items()}, excel=False)


@require_http_methods(["GET", "POST"])
def approve_suggestion(request: MemberRequest, code: str) -> HttpResponse:
    """The preview. Its buttons approve, withhold (`withhold`) or only show the chosen masks (`preview`)."""
    by = request.membership
    APPROVE.permit_role(by)
    suggestion = get_object_or_404(visible_to(by), code=code)
    APPROVE.check(by, suggestion)
    if "withhold" in request.POST:
        lines = map(str.strip, request.POST.get("others", "").splitlines())
        kept = set(filter(Preview(suggestion).contains, filter(None, lines)))
        actions.withhold_suggestion(suggestion=suggestion, by=by, hidden=kept)
        messages.success(request, _("The suggestion is not on the public pages."))
        return _next(request)
    preview = Preview(suggestion)
    seen = request.POST.get("seen") or "?"
    typed = posted(request)
    if typed is not None:  # a form that comes back shows the text as it is now
        typed = request.POST.copy()
        typed["seen"] = preview.version
    form = ApprovalForm(typed, preview=preview)

    def context() -> dict[str, Any]:
        hidden = form.cleaned_data["hidden"] if form.is_bound else preview.proposed
        return {"preview": preview, "parts": list(preview.parts(hidden))}

    if "preview" in request.POST:
        form.full_clean()
        return render(request, TEMPLATE, {"form": form, **context()})

    def approve(*, hidden: set[str], with_replies: bool = False, **_others: object) -> None:
        actions.approve_suggestion(suggestion=suggestion, by=by, hidden=hidden, with_replies=with_replies, seen=seen)

    message = _("The suggestion is approved for the public pages.")
    return answer(
        request,
        approve,
        form,
        template=TEMPLATE,
        facts=context,
        message=message,
        then=lambda _done: _next(request),
        edits=False,
    )


def _next(request: MemberRequest) -> HttpResponse:
    code = awaiting_approval(request.membership.congress_id).order_by("-pk").values_list("code", flat=True).first()
    return redirect("approve_suggestion", code) if code else redirect("list_approvals")
