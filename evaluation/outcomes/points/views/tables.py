"""Views for reading, drafting, testing and adopting points tables."""

from functools import partial
from urllib.parse import quote

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.seen import decides_on
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.transitions import allowed
from evaluation.base.core.undoing.reversals import page_by_code
from evaluation.base.core.views import answer, check_form, only_who_may
from evaluation.base.roster.requests import MemberRequest
from evaluation.outcomes.points import actions
from evaluation.outcomes.points.forms.tables import AdoptForm, RulesForm
from evaluation.outcomes.points.models import PointsTable
from evaluation.outcomes.points.presenters.tables import TablePage, offered
from evaluation.outcomes.points.queries import draft_of, table_of
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.states import TableState
from evaluation.outcomes.points.transitions import ADOPT, DISCARD, DRAW_UP, EDIT
from evaluation.work.duty.kinds import DutyKind


def _table(request: MemberRequest, code: str) -> PointsTable:
    """Get a table or 404. Everyone can read adopted tables; the office can also read drafts."""
    here = PointsTable.objects.filter(congress=request.membership.congress_id).select_related("congress")
    if not EDIT.role_may(request.membership):
        here = here.filter(state=TableState.ADOPTED)
    return get_object_or_404(here, code=code)


@require_safe
def points_rules(request: MemberRequest) -> HttpResponse:
    """Show the table in force and, for the office, starting points for a new draft."""
    congress = request.membership.congress
    draws_up = DRAW_UP.role_may(request.membership)
    table = table_of(congress, timezone.localdate().year)
    facts = {
        "page": TablePage(table) if table else None,
        "draws_up": draws_up,
        "draft": draft_of(congress) if draws_up else None,
        "offered": offered(table) if draws_up else [],
        "earlier": [one for one in congress.points_tables.filter(state=TableState.ADOPTED) if one != table],
    }
    return render(request, "points/rules.html", facts)


@require_POST
@only_who_may(DRAW_UP)
def draw_up_table(request: MemberRequest) -> HttpResponse:
    congress = request.membership.congress
    begin = request.POST.get("begin", "")
    known = table_of(congress, timezone.localdate().year)
    rules = known.rules if begin == "known" and known else presets().get(begin, presets()["default"])
    table = actions.draw_up_table(congress=congress, rules=rules, by=request.membership)
    return redirect("edit_points", table.code)


@require_safe
def points_table(request: MemberRequest, code: str) -> HttpResponse:
    table = _table(request, code)
    facts = {"page": TablePage(table), "may_edit": allowed(request.membership, EDIT, table)}
    return render(request, "points/table.html", facts)


@require_http_methods(["GET", "POST"])
@only_who_may(EDIT)
def edit_points(request: MemberRequest, code: str) -> HttpResponse:
    table = _table(request, code)
    check_form(request, EDIT, table)
    then = reverse("edit_points" if "stay" in request.POST else "try_points", args=[code])
    if line := request.POST.get("more"):
        then = reverse("edit_points", args=[code], query={"line": line}, fragment=f"item-{quote(line)}")
    return answer(
        request,
        partial(actions.edit_table, table=table),
        RulesForm(posted(request), rules=table.rules, lock_version=table.lock_version),
        template="points/edit_table.html",
        facts={"table": table, "kinds": [(kind.value, str(kind.label)) for kind in DutyKind]},
        message=_("Points table saved."),
        then=redirect(then),
    )


def _adopt_form(request: MemberRequest, table: PointsTable) -> AdoptForm:
    form = AdoptForm(posted(request), initial={"year": timezone.localdate().year})
    return decides_on(form, table, table.lock_version)


adopt_points = ActionPage(
    actions.adopt_table,
    _adopt_form,
    row=_table,
    guard=only_who_may(ADOPT),
    title=gettext_lazy("Adopt points table"),
    lead=gettext_lazy(
        "Once adopted, it is used for scoring and all deputies can view it. "
        "You cannot edit it, but you can replace it with a new table."
    ),
    button=gettext_lazy("Adopt table"),
    back=page_by_code("try_points"),
    trail=gettext_lazy("Last year under the new table"),
    message=gettext_lazy("The table is now in force. All deputies can view it."),
    then=lambda _request, _table: redirect("points_rules"),
    edits=False,
)


@require_POST
@only_who_may(DISCARD)
def discard_points(request: MemberRequest, code: str) -> HttpResponse:
    actions.discard_table(table=_table(request, code), by=request.membership)
    messages.success(request, _("Draft table discarded."))
    return redirect("points_rules")
