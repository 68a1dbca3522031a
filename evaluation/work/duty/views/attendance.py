"""Views for invitation replies, attendance and check-in."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.core.files.uploadedfile import UploadedFile
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.stale_pages import saving
from evaluation.base.core.drawings import qr
from evaluation.base.core.tables import looked_for, render_list
from evaluation.base.core.transitions import Transition
from evaluation.base.core.views import answer, check_form, only_for, year_asked
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.requests import MemberRequest, printed_address, safe_path
from evaluation.base.roster.seats.holding import seated
from evaluation.base.roster.states import Role
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.work.duty.actions import activities
from evaluation.work.duty.actions import attendance as attendance_actions
from evaluation.work.duty.checklist import ChecklistForm
from evaluation.work.duty.forms import AnswerForm, GridForm, LineForm, TableForm, WordsForm, marked
from evaluation.work.duty.importers import AttendanceImporter, GridImporter
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.presenters.activities import ActivityPage, InvitationPage
from evaluation.work.duty.queries import deputies_here, people_of
from evaluation.work.duty.states import THERE
from evaluation.work.duty.tables import TickTable
from evaluation.work.duty.transitions import (
    ANSWER,
    DECIDE_LEAVE,
    OBJECT_TO_LIST,
    RECORD_ATTENDANCE,
    RESOLVE_OBJECTION,
    SIGN_IN,
)
from evaluation.work.duty.views.activities import activity_of

ATTENDANCE = "duty/attendance.html"
MOST_FOUND = 12  # search results shown at the check-in desk


def _answer_as_invited(
    request: MemberRequest,
    code: str,
    transition: Transition[Attendance],
    action: Callable[..., object],
    form: forms.Form,
    message: str,
) -> HttpResponse:
    """Run an action on the deputy's own invitation, or return 404. Redirects to `next` if it was posted."""
    there = request.POST.get("next", "")
    own = get_object_or_404(
        Attendance.objects.filter(transition.who(request.membership)), activity=activity_of(request.membership, code)
    )
    return answer(
        request,
        partial(action, attendance=own),
        form,
        template="duty/invitation.html",
        facts={"page": InvitationPage(own, request.membership)},
        message=message,
        then=redirect(safe_path(request, there)) if there else redirect("activity", code),
    )


@require_POST
def answer_invitation(request: MemberRequest, code: str) -> HttpResponse:
    form, message = AnswerForm(request.POST), _("Your reply has been saved.")
    return _answer_as_invited(request, code, ANSWER, activities.answer_invitation, form, message)


@require_POST
def decide_leave(request: MemberRequest, code: str, number: int) -> HttpResponse:
    """`number` is the attendance ID. Returns 404 if it belongs to another activity."""
    found = activity_of(request.membership, code)
    asking = get_object_or_404(Attendance, activity=found, pk=number)
    DECIDE_LEAVE.permit(request.membership, asking)
    with saving(request):
        activities.decide_leave(attendance=asking, by=request.membership, granted=request.POST.get("granted") == "yes")
    return redirect("activity", code)


@require_POST
def object_to_attendance(request: MemberRequest, code: str) -> HttpResponse:
    form, message = WordsForm(request.POST), _("The office will check and reply to you.")
    return _answer_as_invited(request, code, OBJECT_TO_LIST, attendance_actions.object_to_attendance, form, message)


@require_POST
def resolve_objection(request: MemberRequest, code: str, number: int) -> HttpResponse:
    objected = get_object_or_404(Attendance, activity=activity_of(request.membership, code), pk=number)
    RESOLVE_OBJECTION.permit(request.membership, objected)
    with saving(request):
        attendance_actions.resolve_objection(
            attendance=objected, by=request.membership, there=request.POST.get("there") == "yes"
        )
    return redirect("activity", code)


@require_safe
def attendance(request: MemberRequest, code: str) -> HttpResponse:
    """Show the options for recording attendance."""
    found = activity_of(request.membership, code)
    check_form(request, RECORD_ATTENDANCE, found)
    return render(request, ATTENDANCE, _sign_in_facts(found, request.membership))


@require_POST
def record_sentence(request: MemberRequest, code: str) -> HttpResponse:
    return _attendance_form(request, code, attendance_actions.record_sentence, "line", LineForm(request.POST))


@require_POST
def import_attendance(request: MemberRequest, code: str) -> HttpResponse:
    activity, form = activity_of(request.membership, code), TableForm(request.POST, request.FILES)
    importer = AttendanceImporter(request.membership, code)

    def receive(*, table: UploadedFile[bytes], **_others: Any) -> HttpResponse:
        return receive_table(importer, table.name or "", table.read())

    facts = partial(_sign_in_facts, activity, request.membership)
    return answer(request, receive, form, template=ATTENDANCE, facts=facts, name="table", then=lambda page: page)


@require_http_methods(["GET", "POST"])
@only_for(Role.ORGANISER)
def import_attendance_grid(request: MemberRequest) -> HttpResponse:
    by = request.membership
    form = GridForm(posted(request), request.FILES or None, initial={"year": year_asked(request)})

    def receive(*, table: UploadedFile[bytes], year: int, **_others: Any) -> HttpResponse:
        return receive_table(GridImporter(by, str(year)), table.name or "", table.read())

    return answer(request, receive, form, template="duty/import_grid.html", then=lambda page: page, edits=False)


@require_http_methods(["GET", "POST"])
def tick_attendance(request: MemberRequest, code: str) -> HttpResponse:
    """The paginated checklist. On POST, `rest` sets the presence of everyone not yet recorded."""
    activity = activity_of(request.membership, code)
    check_form(request, RECORD_ATTENDANCE, activity)
    people = people_of(activity)
    form = ChecklistForm(posted(request), people)

    def save(*, by: Membership, rest: str, **_marks: object) -> None:
        attendance_actions.record_attendance(activity=activity, by=by, marks=marked(request.POST), rest=rest)

    return answer(
        request,
        save,
        form,
        template=partial(render_list, request, TickTable(people, form=form), "duty/tick_attendance.html", excel=False),
        facts={"activity": activity},
        message=_("List saved."),
        then=redirect("activity", code),
    )


@require_http_methods(["GET", "POST"])
def sign_in_desk(request: MemberRequest, code: str) -> HttpResponse:
    """Let staff at the entrance search for deputies and check them in."""
    by, found = request.membership, activity_of(request.membership, code)
    check_form(request, RECORD_ATTENDANCE, found)
    if request.method == "POST":
        serving = Mandate.objects.filter(seated(timezone.localdate(found.begins_at)), term__congress=by.congress_id)
        chosen = get_object_or_404(serving, pk=request.POST.get("mandate") or 0)
        attendance_actions.sign_in_at_desk(activity=found, mandate=chosen.pk, by=by)
        messages.success(request, _("%(name)s has checked in.") % {"name": chosen.deputy.distinct_name})
        return redirect("sign_in_desk", code)
    arrived = set(found.attendances.filter(presence__in=THERE).values_list("mandate__deputy", flat=True))
    facts = {
        "activity": found,
        "arrived": arrived,
        "of": found.attendances.filter(invited=True).count(),
        "people": deputies_here(by, looked_for(request), found)[:MOST_FOUND],
    }
    return render(request, "duty/sign_in_desk.html", facts)


@require_safe
def sign_in_poster(request: MemberRequest, code: str) -> HttpResponse:
    """The QR code poster for the entrance."""
    found = activity_of(request.membership, code)
    RECORD_ATTENDANCE.permit(request.membership, found)
    address = printed_address(request, reverse("present_here", args=[code]))
    facts = {"activity": found, "code": qr(address), "address": address}
    return render(request, "duty/sign_in_poster.html", facts)


@require_http_methods(["GET", "POST"])
def present_here(request: MemberRequest, code: str) -> HttpResponse:
    """The check-in page that the poster's QR code opens."""
    found = get_object_or_404(Activity, congress=request.membership.congress_id, code=code)
    SIGN_IN.permit(request.membership, found)
    if request.method == "POST":
        attendance_actions.sign_in(activity=found, by=request.membership)
        messages.success(request, _("You have checked in."))
    own = found.attendances.filter(mandate__deputy=request.membership.deputy_id, presence__in=THERE)
    return render(request, "duty/present_here.html", {"activity": found, "signed": own.exists()})


def _sign_in_facts(found: Activity, by: Membership) -> dict[str, object]:
    return {"page": ActivityPage(found, by), "line": LineForm(), "table": TableForm()}


def _attendance_form(
    request: MemberRequest, code: str, do: Callable[..., object], name: str, form: forms.Form
) -> HttpResponse:
    """Handle one of the attendance forms. `name` is its template context key."""
    found = activity_of(request.membership, code)
    RECORD_ATTENDANCE.permit(request.membership, found)
    return answer(
        request,
        partial(do, activity=found),
        form,
        template=ATTENDANCE,
        facts=_sign_in_facts(found, request.membership) | {name: form},
        message=_("Attendance recorded."),
        then=redirect("activity", code),
    )
