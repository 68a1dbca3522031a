"""Views for reading, drafting, testing and adopting points tables."""

from collections.abc import Callable
from functools import partial
from typing import TypeVar

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms import posted
from evaluation.core.transitions import allowed
from evaluation.core.views import answer, check_form, only_who_may
from evaluation.points import actions
from evaluation.points.comparing import compare_ledger, compare_year
from evaluation.points.forms import AdoptForm, LedgerForm, RulesForm
from evaluation.points.ledger_file import read_ledger
from evaluation.points.models import PointsTable
from evaluation.points.presenters.tables import MoveRow, TablePage, offered
from evaluation.points.queries import draft_of, table_of
from evaluation.points.replay import replay
from evaluation.points.schemes import presets, table_data
from evaluation.points.states import TableState
from evaluation.points.transitions import ADOPT, DISCARD, DRAW_UP, EDIT
from evaluation.points.wording import limits_of, name_of, reason_with_cell, total_of
from evaluation.roster.errors import UnreadableTable
from evaluation.roster.parsing.sheets import UnreadableFile
from evaluation.roster.requests import MemberRequest

T = TypeVar("T")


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
    return answer(
        request,
        partial(actions.edit_table, table=table),
        RulesForm(posted(request), rules=table.rules, lock_version=table.lock_version),
        template="points/edit_table.html",
        facts={"table": table},
        message=_("Points table saved."),
        then=redirect("edit_points" if "stay" in request.POST else "try_points", code),
    )


def _read(form: LedgerForm, read: Callable[[bytes], T]) -> T | None:
    """What `read` makes of the ledger. None if none was sent, or if the form now says what is wrong with it."""
    try:
        return read(form.cleaned_data["data"]) if form.is_valid() else None
    except UnreadableFile as wrong:
        form.add_error("table", str(UnreadableTable(wrong.reason)))
        return None


@require_http_methods(["GET", "POST"])
@only_who_may(EDIT)
def try_points(request: MemberRequest, code: str) -> HttpResponse:
    """Last year under the new table: from the duty records, or from a ledger kept in Excel."""
    table = _table(request, code)
    year = timezone.localdate().year
    known = table_of(table.congress, year)
    old = known.rules if known and known != table else None
    form = LedgerForm(posted(request), request.FILES or None)
    facts = {
        "table": table,
        "form": form,
        "year": year - 1,
        "may_adopt": allowed(request.membership, ADOPT, table),
    }
    if compared := _read(form, lambda data: compare_ledger(data, table.rules, old)):
        moves, findings = compared
        facts["findings"] = [reason_with_cell(finding) for finding in findings]
    else:
        moves, facts["left_out"] = compare_year(table.congress, year - 1, table.rules, old)
    facts["moves"] = [MoveRow.of(move) for move in moves]
    facts["old"] = any(move.before for move in moves)
    facts["moving"] = sum(move.moves for move in moves)
    return render(request, "points/try_table.html", facts, status=422 if form.errors or facts.get("findings") else 200)


@require_http_methods(["GET", "POST"])
@only_who_may(DRAW_UP)
def points_of_groups(request: MemberRequest) -> HttpResponse:
    """Score an uploaded ledger of deputy groups or villages against a preset. Saves nothing."""
    tables = {key: table for key, table in presets().items() if table.subject != "deputy"}
    rules = tables.get(request.GET.get("by", ""), next(iter(tables.values())))
    form, findings, outcomes = LedgerForm(posted(request), request.FILES or None), [], []
    if ledger := _read(form, lambda data: read_ledger(data, rules)):
        findings = [reason_with_cell(finding) for finding in ledger.findings]
        outcomes = [] if findings else replay(rules, ledger.people)
    facts = {
        "page": TablePage(PointsTable(data=table_data(rules))), "form": form, "findings": findings,
        "tables": [(key, name_of(table), table.key == rules.key) for key, table in tables.items()],
        "rows": [(one.name, total_of(one), limits_of(one)) for one in outcomes],
    }  # fmt: skip
    return render(request, "points/groups.html", facts, status=422 if form.errors or findings else 200)


@require_http_methods(["GET", "POST"])
@only_who_may(ADOPT)
def adopt_points(request: MemberRequest, code: str) -> HttpResponse:
    table = _table(request, code)
    check_form(request, ADOPT, table)
    return answer(
        request,
        partial(actions.adopt_table, table=table),
        AdoptForm(posted(request), initial={"year": timezone.localdate().year}),
        template="points/adopt_table.html",
        facts={"table": table},
        message=_("The table is now in force. All deputies can view it."),
        then=redirect("points_rules"),
    )


@require_POST
@only_who_may(DISCARD)
def discard_points(request: MemberRequest, code: str) -> HttpResponse:
    actions.discard_table(table=_table(request, code), by=request.membership)
    messages.success(request, _("Draft table discarded."))
    return redirect("points_rules")
