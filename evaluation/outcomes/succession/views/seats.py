"""Pages of the change of term and of by-elections."""

import re
from datetime import date
from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.lists.long_exports import leave_to_worker
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.papers import send_fixed_paper, send_office_paper
from evaluation.base.core.tables import rows_as_excel, wants_excel
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.office import congress_itself
from evaluation.base.roster.queries.lists import latest_term
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.terms import term_before, term_on
from evaluation.outcomes.succession import queries, transitions
from evaluation.outcomes.succession.actions import seats
from evaluation.outcomes.succession.forms import ByElectionForm, ChangeTermForm, PeriodForm, TeamsForm
from evaluation.outcomes.succession.listing import issued_notices, notices_between, period_of
from evaluation.outcomes.succession.presenters.checklist import Checklist
from evaluation.outcomes.succession.staffing import teams_of


def _list_asked(request: MemberRequest) -> str:
    """The list from which a shared step was opened."""
    return "by_elections" if request.GET.get("from") == "by_elections" else "term_change"


@require_safe
@only_who_may(transitions.CHANGE_TERM)
def term_change(request: MemberRequest) -> HttpResponse:
    """`?format=xlsx` gives the handover list."""
    page = Checklist(request.membership)
    if wants_excel(request):
        title = _("%(congress)s: end-of-term handover list") % {
            "congress": congress_itself(request.membership.congress)
        }
        signed = [_("Handed over by: ________  Received by: ________  Witnessed by: ________  Date: ________")]
        return leave_to_worker(request, title, sum(page.counts.values())) or rows_as_excel(
            request, "handover", title, *page.sheet(), signed=signed
        )
    tasks = page.of_term() if page.old else []
    return render(request, "succession/term_change.html", {"page": page, "tasks": tasks, "next": page.next_of(tasks)})


@require_http_methods(["GET", "HEAD", "POST"])
@only_who_may(transitions.CHANGE_TERM)
def change_term(request: MemberRequest) -> HttpResponse:
    by = request.membership
    last = latest_term(by)
    running = last if last and not last.ended_on else None
    return answer(
        request,
        partial(seats.change_term, congress=by.congress),
        ChangeTermForm(posted(request), ending=running, initial={"number": last.number + 1 if last else None}),
        template="succession/change_term.html",
        facts={"page": Checklist(by)},
        message=_("Term started. Now import the new roster."),
        then=redirect("term_change"),
        edits=False,
    )


@require_http_methods(["GET", "HEAD", "POST"])
@only_who_may(transitions.RESTAFF)
def restaff_stations(request: MemberRequest) -> HttpResponse:
    by = request.membership

    def saved(days: int) -> HttpResponse:
        messages.success(request, _("Saved. Reception days and activities rearranged: %(count)s.") % {"count": days})
        return redirect(_list_asked(request))

    form = TeamsForm(posted(request), teams=teams_of(by.congress_id), by=by)
    do = partial(seats.restaff_stations, congress=by.congress)
    return answer(
        request, do, form, template="succession/restaff.html", facts={"back": _list_asked(request)}, then=saved
    )


@require_safe
@only_who_may(transitions.BY_ELECT)
def by_elections(request: MemberRequest) -> HttpResponse:
    by, page = request.membership, Checklist(request.membership)
    vacant, held = list(queries.vacancies(by.congress_id)), list(queries.by_elections(by.congress_id))
    tasks = page.of_people(is_ready=True) if vacant or any(not row.vacancy.term.ended_on for row in held) else []
    context = {"page": page, "vacant": vacant, "held": held, "tasks": tasks}
    return render(request, "succession/by_elections.html", context | {"next": None if vacant else page.next_of(tasks)})


@require_safe
@only_who_may(transitions.BY_ELECT)
def mandates_notice(request: MemberRequest) -> HttpResponse:
    """The 公告 about the changes that no issued one has listed, and those that were issued for the same days.

    `?paper=notice` or `report` downloads; `notice-2` is the second one.
    """
    by, today = request.membership, timezone.localdate()
    term = term_on(by.congress_id, today)
    proposed = {"first": request.GET.get("first") or (term.started_on if term else today), "last": today}
    form = PeriodForm(request.GET if "last" in request.GET else proposed)
    asked = request.GET.get("paper", "")
    if form.is_valid() and re.fullmatch(r"notice(-[0-9]+)?", asked):
        key = f"termination_notice-{period_of(**form.cleaned_data)}{asked.removeprefix('notice')}"
        if issued := send_fixed_paper(request, by.congress, key):
            return issued
    notices = notices_between(by.congress, **form.cleaned_data, cases=queries.visible_to(by)) if form.is_valid() else []
    shown = [(each, each.changes.notice()) for each in notices]
    for each, notice in shown:
        if asked in {f"notice{each.suffix}", f"report{each.suffix}"}:
            paper = each.changes.report() if asked.startswith("report") and notice.follows_report else notice
            return send_office_paper(request, by.congress, paper, each.reference)
    context: dict[str, object] = {"form": form, "notices": shown, "issued": issued_notices(by.congress_id).reverse()}
    context |= _earlier_term(by.congress_id, **form.cleaned_data) if form.is_valid() else {}
    return render(request, "succession/mandates_notice.html", context, status=422 if form.errors else 200)


def _earlier_term(congress_id: int, first: date, last: date) -> dict[str, object]:
    """A notice is about one term. If the period begins in an earlier one, the way to that one's notice."""
    term = term_on(congress_id, last)
    before = term_before(term) if term else None
    if before is None or before.ended_on is None or before.ended_on < first:
        return {}
    address = reverse("mandates_notice", query={"first": first, "last": before.ended_on})
    return {"term": term, "earlier": before, "earlier_address": address}


def _vacancy(mandate: Mandate) -> str:
    constituency = mandate.constituency.name if mandate.constituency else ""
    since = _("Vacant from %(day)s.") % {"day": mandate.end_in_words}
    return f"{constituency} {since}" + _("The successor takes over the level, town, constituency and group.")


record_by_election = ActionPage(
    seats.record_by_election,
    lambda request, mandate: ByElectionForm(posted(request), by=request.membership, vacancy=mandate),
    row=lambda request, number: get_object_or_404(mandates_visible_to(request.membership), pk=number),
    guard=only_who_may(transitions.BY_ELECT),
    title=lambda mandate: _("By-election for the seat of %(name)s") % {"name": mandate.deputy.distinct_name},
    explanation=[_vacancy],
    button=gettext_lazy("Record by-election"),
    back=fixed_page("by_elections"),
    message=gettext_lazy(
        "By-election recorded. Add the deputy's details on their page, and go through the steps below."
    ),
)


@require_POST
@only_who_may(transitions.TAKE_BACK_BY_ELECTION)
def take_back_by_election(request: MemberRequest, code: str) -> HttpResponse:
    held = get_object_or_404(queries.by_elections(request.membership.congress_id), code=code)
    if seats.take_back_by_election(by_election=held, by=request.membership):
        messages.success(request, _("By-election taken back. The seat is vacant again."))
    else:
        stays = _("By-election taken back. %(name)s stays on the roster: correct or end that mandate on their page.")
        messages.warning(request, stays % {"name": held.successor.deputy.distinct_name})
    return redirect("by_elections")
