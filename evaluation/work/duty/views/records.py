"""Views for a deputy's year, adding duty records and the monthly check."""

from collections.abc import Callable
from datetime import date
from functools import partial

from django.contrib import messages
from django.db.models import QuerySet
from django.forms import BaseForm, Form
from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.seen import decides_on
from documents.forms.stale_pages import conflict_in, remember, saving
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.pages.action_page import ActionPage, own_congress
from evaluation.base.core.tables import render_list
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import answer, do_each, year_asked
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.work.duty.actions import records as records_actions
from evaluation.work.duty.forms import CountForm, RecordForm, RefuseForm, RulesForm, WordsForm
from evaluation.work.duty.models import DutyRules, Month, Photo, Record, WorkPlan
from evaluation.work.duty.presenters.records import MyDuty, RecordPage
from evaluation.work.duty.queries import records_visible_to
from evaluation.work.duty.states import UNDECIDED, RecordState
from evaluation.work.duty.tables import RecordsTable
from evaluation.work.duty.todos import month_to_check
from evaluation.work.duty.transitions import ADD, CHECK, SET_RULES, VERIFY


@require_safe
def my_duty(request: MemberRequest) -> HttpResponse:
    """`?month=3` also expands March."""
    year, month = year_asked(request), request.GET.get("month", "")
    published = WorkPlan.objects.filter(congress=request.membership.congress_id).first()
    page = MyDuty(request.membership, year, int(month) if month.isdecimal() else 0)
    facts = {"page": page, "last_year": year - 1, "published": published}
    facts["own"] = request.membership.role == Role.DEPUTY  # leaders can read, but must switch role to act
    return render(request, "duty/my_duty.html", facts)


@require_http_methods(["GET", "POST"])
def add_record(request: MemberRequest) -> HttpResponse:
    """A deputy is first asked “own job, or duty?” (`?is=job`, `?is=duty`); the office names the deputy."""
    by = request.membership
    ADD.permit_role(by)
    own = by.role == Role.DEPUTY
    if own and request.method == "GET" and request.GET.get("is") != "duty":
        return render(request, "duty/job_or_duty.html", {"job": request.GET.get("is") == "job"})
    message = (
        _("Added to your duty record. It will count once the office has checked it.") if own else _("Entry recorded.")
    )
    return answer(
        request,
        records_actions.add_record,
        RecordForm(posted(request), request.FILES or None, member=by),
        template="duty/add_record.html",
        facts={"own": own},
        message=message,
        then=redirect("my_duty" if own else "records"),
    )


def record_of(by: Membership, code: str) -> Record:
    return get_object_or_404(records_visible_to(by), code=code)


@require_safe
def record(request: MemberRequest, code: str) -> HttpResponse:
    return render(request, "duty/record.html", _facts(record_of(request.membership, code), request.membership))


@require_safe
def photo(request: MemberRequest, code: str, number: int) -> FileResponse:
    """Safe to serve inline, because uploads are re-encoded."""
    found = get_object_or_404(Photo, record=record_of(request.membership, code), pk=number)
    return FileResponse(found.image.open("rb"), content_type="image/jpeg")


@require_POST
def count_record(request: MemberRequest, code: str) -> HttpResponse:
    """Approve an entry at the first or second check, depending on its state."""
    found = record_of(request.membership, code)
    do = records_actions.check_record if found.state == RecordState.CLAIMED else records_actions.verify_record
    return _step(request, found, do, "count", CountForm(request.POST), _("Entry approved."))


@require_POST
def refuse_record(request: MemberRequest, code: str) -> HttpResponse:
    found = record_of(request.membership, code)
    do = records_actions.refuse_record if found.state == RecordState.CLAIMED else records_actions.reject_record
    if "strike" in request.POST:
        do = records_actions.strike_record
    return _step(request, found, do, "refuse", RefuseForm(request.POST), _("The deputy will see your reason."))


@require_POST
def object_to_record(request: MemberRequest, code: str) -> HttpResponse:
    found = record_of(request.membership, code)
    message = _("Someone else in the office will review it.")
    return _step(request, found, records_actions.object_to_record, "objection", WordsForm(request.POST), message)


@require_POST
def withdraw_record(request: MemberRequest, code: str) -> HttpResponse:
    records_actions.withdraw_record(record=record_of(request.membership, code), by=request.membership)
    messages.success(request, _("Entry withdrawn."))
    return redirect("my_duty")


@require_safe
def records(request: MemberRequest) -> HttpResponse:
    by, year = request.membership, year_asked(request)
    of_year = records_visible_to(by).filter(day__range=(date(year, 1, 1), date(year, 12, 31)))
    found = of_year.exclude(state=RecordState.WITHDRAWN).order_by("-day", "-pk")
    facts = {"month": month_to_check(by), "adds": ADD.role_may(by), "year": year, "last_year": year - 1}
    facts["decides"] = SET_RULES.role_may(by)
    return render_list(request, RecordsTable(found), "duty/records.html", facts)


def _rules_form(request: MemberRequest, congress: Congress) -> RulesForm:
    return RulesForm(posted(request), rules=DutyRules.objects.filter(congress=congress).first() or DutyRules())


record_rules = ActionPage(
    records_actions.set_rules,
    _rules_form,
    row=own_congress,
    title=gettext_lazy("Checks and reminders"),
    button=gettext_lazy("Save rules"),
    back=fixed_page("records"),
    trail=gettext_lazy("Duty entries"),
    message=gettext_lazy("Entry rules saved."),
)


@require_http_methods(["GET", "POST"])
def check_records(request: MemberRequest, month: str) -> HttpResponse:
    """List the month's entries awaiting this user's check. POST approves the selected ones."""
    by = request.membership
    CHECK.permit_role(by)
    year, _dash, number = month.partition("-")
    if not (year.isdecimal() and number.isdecimal()):
        raise Http404
    of = get_object_or_404(Month, congress=by.congress_id, first_day__year=int(year), first_day__month=int(number))
    found = _waiting(by).filter(month=of).order_by(name_key("mandate__deputy__"), "mandate", "day", "pk")
    ticked, refusal = {int(pk) for pk in request.POST.getlist("record") if pk.isdecimal()}, conflict_in(request)
    if request.method == "POST" and not refusal:
        with saving(request):
            passed = do_each(request, partial(_approve, by=by), found.filter(pk__in=ticked), chosen=len(ticked))
        if passed:
            messages.success(request, ngettext("%d entry approved.", "%d entries approved.", passed) % passed)
        return redirect("check_records", month)
    listed, form = list(found.prefetch_related("photos")[:100]), Form()
    for entry in listed:
        decides_on(form, entry.title, entry, key=entry.pk)
    remember(request, form, address=request.path)
    facts = {"month": of, "records": listed, "form": form, "ticked": ticked, "refusal": refusal}
    return render(request, "duty/check_records.html", facts, status=refusal.status if refusal else 200)


def _facts(found: Record, by: Membership) -> dict[str, object]:
    forms = {"count": CountForm(initial={"quantity": found.quantity}), "refuse": RefuseForm(), "objection": WordsForm()}
    return {"page": RecordPage(found, by), **forms}


def _step(
    request: MemberRequest, found: Record, do: Callable[..., object], name: str, form: BaseForm, message: str
) -> HttpResponse:
    """Run an action on one entry. `name` is the form's template context key."""
    return answer(
        request,
        partial(do, record=found),
        form,
        template="duty/record.html",
        facts=_facts(found, request.membership) | {name: form},
        message=message,
        then=redirect("record", found.code),
    )


def _waiting(by: Membership) -> QuerySet[Record]:
    """Records that this member can decide now."""
    return (CHECK.open_to(by) | VERIFY.open_to(by)).filter(state__in=UNDECIDED)


def _approve(record: Record, *, by: Membership) -> None:
    do = records_actions.check_record if record.state == RecordState.CLAIMED else records_actions.verify_record
    do(record=record, by=by)
