"""Views for annual appraisals."""

from functools import partial

from django.contrib import messages
from django.db.models import Sum
from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.facts import KINDS
from documents.forms.answering import posted
from documents.forms.stale_pages import saving
from documents.speaking import term_in_words
from evaluation.base.core.papers import send_fixed_paper, send_office_paper, send_paper
from evaluation.base.core.tables import render_list
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, only_for, only_who_may, year_asked
from evaluation.base.roster.accounts.audiences import READ_APPRAISALS, READ_DUTY_FILES
from evaluation.base.roster.importing.importer import Importer
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.seats.terms import term_of_year
from evaluation.base.roster.states import Role
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.outcomes.appraisal.actions import appraising, term_change
from evaluation.outcomes.appraisal.commending.queries import commendation_address, commendation_of
from evaluation.outcomes.appraisal.forms.appraisals import AllowanceForm, BeginForm, TableFileForm
from evaluation.outcomes.appraisal.importers import EarlierResultsImporter, RatingsImporter
from evaluation.outcomes.appraisal.models import Appraisal, FileKit
from evaluation.outcomes.appraisal.papers import duty_files as papers
from evaluation.outcomes.appraisal.papers import results as result_papers
from evaluation.outcomes.appraisal.presenters.appraisal import AppraisalPage, title_of
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.queries import appraisals_of, awaited_count, deputy_appraisals, file_kits, last_job
from evaluation.outcomes.appraisal.tables import AllowancesTable, DeputyAppraisalsTable
from evaluation.outcomes.appraisal.transitions import (
    BEGIN,
    COMMEND,
    END_ACCOUNTS,
    FINALISE,
    MAKE_FILES,
    REOPEN,
    TAKE_EARLIER,
    TAKE_RATINGS,
    WORK_OUT,
)
from evaluation.outcomes.appraisal.working_out import follow_records
from evaluation.outcomes.points.ledger.posting import counts_quickly
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.queries import has_points, is_running, table_of
from evaluation.outcomes.points.wording import number
from evaluation.work.duty.queries import people_in

READERS = READ_APPRAISALS  # see all outcomes; deputies see their own in the duty file

HALF_A_DAY = 30  # yuan: 60 a day in 肃南县皇城镇 (2015)


def _appraisal(request: MemberRequest, code: str) -> Appraisal:
    return get_object_or_404(appraisals_of(request.membership), code=code)


def _file(request: MemberRequest, number: int) -> DutyFile:
    seen = mandates_visible_to(request.membership).select_related("deputy__congress", "term", "group", "constituency")
    return DutyFile(get_object_or_404(seen, pk=number), request.membership)


@require_safe
@only_for(*READ_DUTY_FILES)
def duty_file(request: MemberRequest, number: int) -> HttpResponse:
    """A deputy's whole term on one page."""
    return render(request, "appraisal/duty_file.html", {"page": _file(request, number)})


@require_safe
@only_for(*READ_DUTY_FILES)
def duty_file_paper(request: MemberRequest, number: int) -> HttpResponse:
    """Download the duty file as Word or PDF (`?as=pdf`). A final version may hold more than others may read."""
    page, by = _file(request, number), request.membership
    if by.role == Role.ORGANISER and page.deputy.congress_id == by.congress_id:
        return send_office_paper(request, by.congress, papers.duty_file(page), number)
    return send_paper(request, papers.duty_file(page))


@require_http_methods(["GET", "POST"])
@only_for(*READERS)
def appraisals(request: MemberRequest) -> HttpResponse:
    """List appraisals, with a form to start a new one."""
    by = request.membership
    if request.method == "POST":
        BEGIN.permit(by, by.congress)
    several = by.congress.terms.count() > 1
    listed = [(each, title_of(each, with_term=several)) for each in appraisals_of(by)]
    facts = {"appraisals": listed, "begins": BEGIN.role_may(by), "earlier": TableFileForm(prefix="earlier")}
    job = last_job(by.congress)
    facts |= {"job": job if is_running(job) else None, "kit": file_kits(by.congress_id).first()}
    year = year_asked(request)
    if "year" not in request.GET and _is_last_year_due(by.congress_id, {each.year for each, _title in listed}):
        year -= 1
    facts |= {"terms": by.congress.terms.all() if several else (), "term": term_of_year(by.congress_id, year)}
    scores = YearScore.objects.filter(has_points(by.congress_id, [year]), mandate__term__congress=by.congress_id)
    usual_scheme = "halves" if table_of(by.congress, year) or scores.exists() else "votes"
    initial = {"year": year, "scheme": usual_scheme, "term": request.GET.get("term")}
    return answer(
        request,
        partial(appraising.begin_appraisal, congress=by.congress),
        BeginForm(posted(request), congress=by.congress, initial=initial),
        template="appraisal/appraisals.html",
        facts=facts,
        then=lambda appraisal: redirect("appraisal", appraisal.code),
        edits=False,
    )


@require_safe
@only_for(*READERS)
def appraisal(request: MemberRequest, code: str) -> HttpResponse:
    found = _appraisal(request, code)
    counted = follow_records(found)
    page = AppraisalPage(found, request.GET.get("show", ""))
    may_finalise = allowed(request.membership, FINALISE, found)
    form = TableFileForm() if may_finalise and page.scheme.handed_in else None
    facts = {"page": page, "may_finalise": may_finalise, "form": form, "job": may_finalise and awaited_count(found)}
    facts |= {"may_reopen": allowed(request.membership, REOPEN, found), "counted": counted}
    if COMMEND.role_may(request.membership):
        facts["commendation"] = commendation_of(found.congress_id, found.year, found.term_id)
        facts["commendation_address"] = commendation_address(found.year, found.term)
    facts["papers"] = [(kind, KINDS[kind].name) for kind in result_papers.kinds_of(found)]
    table = DeputyAppraisalsTable(deputy_appraisals(found, page.show), found)
    return render_list(request, table, "appraisal/appraisal.html", facts)


@require_safe
@only_for(*READERS)
def appraisal_paper(request: MemberRequest, code: str, kind: str) -> HttpResponse:
    """While the appraisal is open again, a final version of its former table is not handed out.

    A bulletin that went out still is.
    """
    asked = _appraisal(request, code)
    if kind == "appraisal_bulletin" and (fixed := send_fixed_paper(request, asked.congress, f"{kind}-{code}")):
        return fixed
    if kind not in result_papers.kinds_of(asked):
        raise Http404
    paper = result_papers.MAKERS[kind](asked)
    return send_office_paper(request, asked.congress, paper, code if asked.finalised_at else "draft")


@require_safe
@only_for(*READERS)
def allowances(request: MemberRequest) -> HttpResponse:
    """Calculate allowances as half-days attended times the office's rate. Exports as a list for signing."""
    usual = {"year": timezone.localdate().year, "rate": HALF_A_DAY}
    form = AllowanceForm(request.GET if "rate" in request.GET else usual)
    if not form.is_valid():
        return render(request, "appraisal/allowances.html", {"form": form}, status=422)
    year, rate = form.cleaned_data["year"], form.cleaned_data["rate"]
    there = people_in(request.membership, year).filter(half_days__gt=0)
    total = number((there.order_by().aggregate(sum=Sum("half_days"))["sum"] or 0) * rate)
    table = AllowancesTable(there, year, rate)
    return render_list(request, table, "appraisal/allowances.html", {"form": form, "total": total})


@require_POST
@only_who_may(TAKE_RATINGS)
def take_ratings(request: MemberRequest, code: str) -> HttpResponse:
    """Import ratings from a spreadsheet."""
    found = _appraisal(request, code)
    return answer(
        request,
        partial(_receive, request, RatingsImporter(request.membership, code)),
        TableFileForm(request.POST, request.FILES),
        template="appraisal/take_ratings.html",
        facts={"appraisal": found},
        then=lambda page: page,
    )


@require_POST
@only_who_may(WORK_OUT)
def work_out_anew(request: MemberRequest, code: str) -> HttpResponse:
    appraising.work_out_anew(appraisal=_appraisal(request, code), by=request.membership)
    return redirect("confirm_appraisal" if "confirm" in request.POST else "appraisal", code)


@require_POST
@only_who_may(FINALISE)
def finalise_appraisal(request: MemberRequest, code: str) -> HttpResponse:
    asked = _appraisal(request, code)
    finalise = (
        appraising.finalise_appraisal if counts_quickly(asked.congress, asked.year) else appraising.ask_to_finalise
    )
    with saving(request):
        finalise(appraisal=asked, by=request.membership, readers_may_know="readers_may_know" in request.POST)
    return redirect("appraisal", code)


@require_POST
@only_who_may(TAKE_EARLIER)
def take_earlier_years(request: MemberRequest) -> HttpResponse:
    """Import historical outcomes from a spreadsheet."""
    by = request.membership
    return answer(
        request,
        partial(_receive, request, EarlierResultsImporter(by)),
        TableFileForm(request.POST, request.FILES, prefix="earlier"),
        template="appraisal/take_earlier.html",
        then=lambda page: page,
    )


def _receive(request: MemberRequest, importer: Importer, *, data: bytes, **_others: object) -> HttpResponse:
    return receive_table(importer, next(iter(request.FILES.dict().values())).name or "", data)  # type: ignore[union-attr]


@require_POST
@only_who_may(MAKE_FILES)
def make_duty_files(request: MemberRequest) -> HttpResponse:
    """All duty files of the term with the number `term`."""
    congress, typed = request.membership.congress, request.POST.get("term", "")
    term = get_object_or_404(congress.terms, number=typed[:2]) if typed.isdecimal() else None
    term_change.ask_for_files(congress=congress, term=term, by=request.membership)
    return redirect("term_change" if request.POST.get("from") == "term_change" else "appraisals")


@require_safe
@only_who_may(MAKE_FILES)
def duty_files_progress(request: MemberRequest) -> HttpResponse:
    job = last_job(request.membership.congress)
    if not request.htmx or job is None:
        return redirect("appraisals")
    return render(request, "appraisal/files_progress.html", {"job": job})


@require_safe
@only_who_may(MAKE_FILES)
def duty_files(request: MemberRequest) -> FileResponse:
    """Download the latest zip, or return 404."""
    kit = get_object_or_404(FileKit, congress=request.membership.congress_id)
    term = f"第{term_in_words(kit.term_number)}届" if kit.term_number else ""
    return FileResponse(kit.file.open("rb"), as_attachment=True, filename=f"{term}代表履职档案.zip")


@require_POST
@only_who_may(END_ACCOUNTS)
def end_old_accounts(request: MemberRequest) -> HttpResponse:
    ended = term_change.end_old_accounts(congress=request.membership.congress, by=request.membership)
    messages.success(request, ngettext("%d role has ended.", "%d roles have ended.", ended) % ended)
    return redirect("by_elections" if request.GET.get("from") == "by_elections" else "term_change")


def _is_last_year_due(congress_id: int, appraised: set[int]) -> bool:
    today = timezone.localdate()
    scores = YearScore.objects.filter(mandate__term__congress=congress_id, year=today.year - 1)
    return today.month in {1, 2, 3} and today.year - 1 not in appraised and scores.exists()
