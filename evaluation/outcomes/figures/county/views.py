"""What goes down, what goes up, and the files of the sum. Its page is that of the lower congresses."""

from dataclasses import replace
from datetime import date
from functools import partial

from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.downloads import download
from documents.forms.answering import posted
from documents.forms.seen import decides_on
from documents.forms.stale_pages import remember
from documents.papers import file_name
from documents.speaking import in_chinese
from documents.tables import MEDIA_TYPE
from evaluation.base.core import papers
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.hooks import FINAL_FILE, RENDER_FOR_OFFICE
from evaluation.base.core.tables import wants_excel
from evaluation.base.core.views import answer, only_for, only_who_may
from evaluation.base.roster.lower_offices import level_below
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest, safe_path
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.actions.sum_of_returns import file_sent_up
from evaluation.cycle.archive.bundles.index import SENT_UP
from evaluation.cycle.archive.errors import OwnCase, OwnReturnedResult
from evaluation.cycle.archive.transitions import FILE_PAPER
from evaluation.cycle.plan.actions.publishing import send_plan_down
from evaluation.cycle.plan.from_above import can_go_down, plans_to_hand_down
from evaluation.cycle.plan.queries import draft_fingerprint, lacks_approval, rules_of, taking_part
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.account import Account, due_by_plan, note_sent, returns_due
from evaluation.outcomes.figures.county.forms import ReleaseForm, SendDownForm
from evaluation.outcomes.figures.county.offices import LIST_OFFICES, list_offices
from evaluation.outcomes.figures.county.papers import for_higher_congress, report_of
from evaluation.outcomes.figures.county.presenters import READERS_OF_RETURNS, SumPage, year_address
from evaluation.outcomes.figures.county.return_page import ReturnPage
from evaluation.outcomes.figures.county.sent import MARK_UNSENT, mark_unsent
from evaluation.outcomes.figures.county.stated import STATE_FIGURES, state_figures
from evaluation.outcomes.figures.county.tables import summary_name, summary_workbook
from evaluation.outcomes.figures.returns.actions import release_return, set_returns_due
from evaluation.outcomes.figures.returns.own_deputies import has_result_of
from evaluation.outcomes.figures.returns.queries import lower_offices, scale_of_year
from evaluation.outcomes.figures.returns.transitions import RELEASE_RETURN
from evaluation.outcomes.figures.returns.workbook import blank_workbook, filled_workbook, workbook_name
from evaluation.outcomes.figures.returns.years import years_of


def _keep_sent(by: Membership, account: Account, name: str, data: bytes) -> None:
    """File a download for the higher congress with the plan that went down."""
    if (plan := account.sent_down) and FILE_PAPER.role_may(by):
        file_sent_up(plan, name, data, by)


def _year_above_towns(request: MemberRequest) -> tuple[int, list[int]]:
    """Raises Http404 in a town, which has nobody below it."""
    if request.membership.congress.level == Level.TOWN:
        raise Http404
    return years_of(request, request.membership.congress)


def _account_for(request: MemberRequest, year: int) -> Account:
    """Raises OwnCase if it holds a result that is kept from the reader: a file's sums would give that away."""
    page = SumPage(request.membership, year)
    if page.lacks_own:
        raise OwnReturnedResult if has_result_of(request.membership, year) else OwnCase(now=OwnReturnedResult.now)
    return page.account


@require_safe
@only_for(*READERS_OF_RETURNS)
def returns_home(request: MemberRequest) -> HttpResponse:
    """The menu entry: a town has its own return, and a congress above it the sum."""
    return redirect(year_address(request.membership.congress))


@require_http_methods(["GET", "POST"])
@only_who_may(LIST_OFFICES)
def send_down(request: MemberRequest) -> HttpResponse:
    """Who reports and by when, and the two files that they get."""
    congress = request.membership.congress
    year, years = _year_above_towns(request)
    due = returns_due(congress, year)

    @transaction.atomic
    def save(by: Membership, names: list[str], due_on: date | None) -> None:
        if names:
            list_offices(congress=congress, names=names, by=by)
        if due_on != due:
            set_returns_due(congress=congress, year=year, due_on=due_on, by=by)
        if draft and "send" in request.POST:
            send_plan_down(plan=draft, by=by)

    plans = list(plans_to_hand_down().filter(congress=congress, year=year))
    draft = next((plan for plan in reversed(plans) if plan.state == PlanState.DRAFT and can_go_down(plan)), None)
    if draft and not any(plan.state == PlanState.SENT_DOWN for plan in plans):
        form = decides_on(SendDownForm(posted(request), initial={"due_on": due}), draft.title, draft_fingerprint(draft))
    else:
        form, draft = SendDownForm(posted(request), initial={"due_on": due}), None
    chosen = [about.subject.name for about in taking_part(draft)] if draft else []
    facts = {"year": year, "years": years, "offices": lower_offices(congress), "plans": plans, "draft": draft}
    facts["due_by_plan"] = day if (day := due_by_plan(congress, year)) != due else None
    return answer(
        request,
        save,
        form,
        template="figures/send_down.html",
        facts=facts | {"lacks_approval": draft and lacks_approval(draft), "chosen": chosen},
        message=_("The plan is under way. Send the towns its files.") if "send" in request.POST else _("Saved."),
        then=redirect(f"{reverse('send_down')}?year={year}"),
    )


@require_safe
@only_for(*READERS_OF_RETURNS)
def blank_return(request: MemberRequest) -> HttpResponse:
    """With the grades of the plan in `?plan=`, else those of the year."""
    congress = request.membership.congress
    year, _years = _year_above_towns(request)
    plans = plans_to_hand_down().filter(congress=congress)
    code = request.GET.get("plan")
    plan = get_object_or_404(plans, code=code) if code else None
    year, scale = (plan.year, rules_of(plan).scale) if plan else (year, scale_of_year(congress, year))
    data = blank_workbook(year, scale, returns_due(congress, year), (congress.level, level_below(congress)))
    return download(data, f"{workbook_name(year)}.xlsx", MEDIA_TYPE)


@require_safe
@only_for(*READERS_OF_RETURNS)
def returns_summary(request: MemberRequest) -> HttpResponse:
    year, _years = _year_above_towns(request)
    account = _account_for(request, year)
    note_sent(account, account.leaving())
    return download(summary_workbook(account), f"{summary_name(account)}.xlsx", MEDIA_TYPE)


@require_safe
@only_for(*READERS_OF_RETURNS)
def county_report(request: MemberRequest) -> HttpResponse:
    """`?about=lower`: only the scheme that the lower offices carried out, without the congress's own meetings.

    `?to=higher`: addressed to the congress above.
    """
    congress = request.membership.congress
    year, _years = _year_above_towns(request)
    account, reference = _account_for(request, year), str(year)
    if request.GET.get("about") == "lower":
        account, reference = replace(account, own=None, own_records=None), f"{year}-lower"
    note_sent(account, account.leaving())
    report = report_of(account)
    if request.GET.get("to") == "higher":
        name = file_name(report)
        report, reference = for_higher_congress(report, congress), f"{year}-higher"
        if not FINAL_FILE.answer(congress, f"county_report-{reference}"):  # sealing files a final version
            data = RENDER_FOR_OFFICE.answer(congress, report)
            _keep_sent(request.membership, account, name, data)
            return papers.send_word(data, SENT_UP + name)
    return papers.send_office_paper(request, congress, report, reference)


def _return_page(request: MemberRequest) -> ReturnPage:
    year, years = years_of(request, request.membership.congress)
    return ReturnPage(request, _account_for(request, year), years)


@require_http_methods(["GET", "POST"])
@only_for(*READERS_OF_RETURNS)
def own_return(request: MemberRequest) -> HttpResponse:
    """The congress's year exactly as it leaves: as a file, or released on this site. See `ReturnPage`."""
    congress = request.membership.congress
    if request.method == "POST":
        RELEASE_RETURN.permit(request.membership, congress)
    page = _return_page(request)
    account, leaving = page.account, page.leaving
    if wants_excel(request) and not page.awaits_choice and (not page.needs_warning or "warned" in request.GET):
        page.note_sent()
        with in_chinese():
            notes = [*page.gaps, *page.notes]
        data = filled_workbook(leaving.contents, page.scale, filled_on=timezone.localdate(), notes=notes)
        name = f"{workbook_name(account.year, congress.name)}.xlsx"
        _keep_sent(request.membership, account, name, data)
        return download(data, name, MEDIA_TYPE)

    @transaction.atomic
    def release(by: Membership, seen: str, reasons: dict[str, str]) -> None:
        if page.awaits_choice or seen != page.checksum:
            raise ChangedMeanwhile
        release_return(sender=congress, contents=leaving.contents, reasons=reasons, by=by)
        page.note_sent()

    def facts() -> dict[str, object]:
        form = page.stated_form(None)
        address = f"{reverse('own_figures')}?{page.query}"
        return page.facts | {"stated": form and remember(request, form, "stated", address=address)}

    return answer(
        request,
        release,
        ReleaseForm(posted(request), contents=leaving.contents, earlier=page.reasons_given),
        template="figures/own_return.html",
        facts=facts,
        message=_("Return released."),
        then=redirect(page.address),
        edits=False,
    )


@require_http_methods(["GET", "POST"])
@only_who_may(STATE_FIGURES)
def own_figures(request: MemberRequest) -> HttpResponse:
    """Save what the office states on the page of its return."""
    page = _return_page(request)
    form = page.stated_form(posted(request))
    if form is None:
        return redirect(page.address)
    return answer(
        request,
        partial(state_figures, congress=page.account.congress, year=page.account.year),
        form,
        name="stated",
        template="figures/own_return.html",
        facts=lambda: page.facts,
        message=_("Saved."),
        then=redirect(page.address),
    )


@require_POST
@only_who_may(MARK_UNSENT)
def downloads_unsent(request: MemberRequest) -> HttpResponse:
    """Mark the downloads of `?year=` as not passed on, and go back to the page in `next`."""
    congress = request.membership.congress
    year, _years = years_of(request, congress)
    if _account_for(request, year).sent:
        mark_unsent(congress=congress, year=year, by=request.membership)
        messages.success(request, _("The earlier downloads are marked as not passed on."))
    return redirect(safe_path(request, request.POST.get("next", year_address(congress, year))))
