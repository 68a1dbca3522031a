"""Views of the desk: by list, by the code of the invitation, by a few letters; from paper afterwards."""

from functools import partial

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_not_required
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.paging import TURN
from evaluation.base.core.drawings import qr
from evaluation.base.core.tables import looked_for
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest, name_office, printed_address
from evaluation.cycle.meeting.actions import attendees
from evaluation.cycle.meeting.actions.attendees import SheetRow
from evaluation.cycle.meeting.forms.meeting import LeaveForm
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.queries import attendance_of, find_attendees
from evaluation.cycle.meeting.states import Presence, SignInMethod
from evaluation.cycle.meeting.transitions import (
    INVITE_ATTENDEES,
    RECORD_LEAVE,
    SIGN_IN,
    TAKE_BACK_SIGN_IN,
    TYPE_IN_SHEET,
)
from evaluation.cycle.meeting.views.common import Page, meeting_of, person_of

A_PAGE = 100
CARDS_A_PAGE = 40  # codes are drawings, and a page stays under 100 KB
ROWS_A_PAGE = 60


def _facts(request: MemberRequest, meeting: Meeting) -> dict[str, object]:
    typed = request.GET.get("typed") or looked_for(request)
    return {
        "meeting": meeting,
        "page_obj": Paginator(find_attendees(meeting, typed), A_PAGE).get_page(request.GET.get("page", "1")),
        "sought": typed,
        "attendance": attendance_of(meeting),
        "everybody": meeting.attendees.only("code", "name", "presence", "meeting"),
    }


DESK = Page("desk", "meeting/desk.html", _facts)


@never_cache
@require_safe
def desk(request: MemberRequest, code: str) -> HttpResponse:
    """The list, narrowed by what is typed; for htmx only the list."""
    meeting = meeting_of(request, code, SIGN_IN)
    template = "meeting/parts/desk_list.html" if request.htmx else DESK.template
    return render(request, template, _facts(request, meeting))


@require_POST
def sign_in(request: MemberRequest, code: str) -> HttpResponse:
    """A press beside a name, or what a scanner typed. Exactly one person must be meant."""
    meeting = meeting_of(request, code, SIGN_IN)
    typed, wanted = request.POST.get("typed", ""), request.POST.get("person", "")
    fitting = meeting.attendees.filter(code=wanted) if wanted else find_attendees(meeting, typed)
    if not (typed or wanted) or len(fitting) != 1:
        found = Paginator(find_attendees(meeting, typed), A_PAGE).get_page(1)
        return DESK.show(request, code, 422, unclear=True, page_obj=found, sought=typed)
    person = fitting[0]
    method = SignInMethod.CODE if person.code in typed.upper() else SignInMethod.LIST
    do = partial(attendees.sign_in, attendee=person, method=method)
    return DESK.press(request, code, do, message=_("%(name)s has checked in.") % {"name": person.name})


@require_POST
def take_back_sign_in(request: MemberRequest, code: str) -> HttpResponse:
    person = person_of(request, meeting_of(request, code, TAKE_BACK_SIGN_IN))
    return DESK.press(request, code, partial(attendees.take_back_sign_in, attendee=person))


@require_POST
def record_leave(request: MemberRequest, code: str) -> HttpResponse:
    person = person_of(request, meeting_of(request, code, RECORD_LEAVE))
    return DESK.press(
        request, code, partial(attendees.record_leave, attendee=person), LeaveForm(request.POST), leaver=person
    )


@require_http_methods(["GET", "POST"])
def type_in_sheet(request: MemberRequest, code: str) -> HttpResponse:
    """A paper sign-in sheet afterwards: a row for everybody who has not been entered yet, page by page."""
    meeting = meeting_of(request, code, TYPE_IN_SHEET)
    expected = list(meeting.attendees.filter(presence=Presence.EXPECTED))
    page = Paginator(expected, ROWS_A_PAGE).get_page(request.GET.get("page"))
    signs_all = request.POST.get(TURN) == "all" or ("all" in request.GET and not request.POST)
    lines = [(person, _row(request, person, signs_all=signs_all)) for person in page]
    signed = [row for person in expected if (row := _row(request, person)).presence != Presence.EXPECTED]

    def report(present: int) -> HttpResponse:
        messages.success(request, _("People recorded as present: %(count)s.") % {"count": present})
        return redirect("desk", code)

    return answer(
        request,
        lambda by, **_typed: attendees.type_in_sheet(meeting=meeting, rows=signed, by=by),
        _SheetForm(posted(request), expected),
        template="meeting/type_in_sheet.html",
        facts={"meeting": meeting, "lines": lines, "page_obj": page},
        then=report,
    )


LATE = "late"
_ON_PAPER = {"present": Presence.PRESENT, LATE: Presence.PRESENT, "leave": Presence.LEAVE}


class _SheetForm(forms.Form):
    """The controls that the page writes, for everybody on all its pages."""

    is_paged = True

    def __init__(self, data: QueryDict | None, expected: list[Attendee]) -> None:
        super().__init__(data)
        for person in expected:
            self.fields |= {f"{part}-{person.code}": forms.Field(required=False) for part in ("presence", "reason")}


def _row(request: MemberRequest, person: Attendee, *, signs_all: bool = False) -> SheetRow:
    """What was typed about a person. A fresh row says that nobody signed: one press must not make a quorum;
    `signs_all` fills in the signatures of a sheet on which nearly everybody signed.
    """
    typed, state = request.POST, request.POST.get(f"presence-{person.code}", "")
    if signs_all and not state:
        state = Presence.PRESENT
    return SheetRow(
        name=person.name,
        presence=_ON_PAPER.get(state, Presence.EXPECTED),
        late=state == LATE,
        reason=typed.get(f"reason-{person.code}", ""),
    )


@login_not_required
@require_safe
def arrive(request: HttpRequest, person: str) -> HttpResponse:
    """The invitation behind a QR code. The desk signs the person in; anybody else only reads it.

    A sign-in from one's own telephone would not prove that one is in the hall.
    """
    guest = get_object_or_404(Attendee.objects.select_related("meeting__plan__congress"), code=person)
    name_office(request, guest.meeting.plan.congress)
    membership = getattr(request, "membership", None)
    at_desk = membership is not None and SIGN_IN.may(membership, guest.meeting)
    facts = {"guest": guest, "meeting": guest.meeting, "at_desk": at_desk, "code": qr(guest.code)}
    return render(request, "meeting/arrive.html", facts)


@require_safe
def invitations(request: MemberRequest, code: str) -> HttpResponse:
    """Invitations to print, a card with its code for everybody on the list."""
    meeting = meeting_of(request, code, INVITE_ATTENDEES)
    base = meeting.hall_address or printed_address(request, "/").rstrip("/")
    page = Paginator(meeting.attendees.all(), CARDS_A_PAGE).get_page(request.GET.get("page"))
    people = [(person, qr(f"{base}/arrive/{person.code}/")) for person in page]
    return render(request, "meeting/invitations.html", {"meeting": meeting, "people": people, "page_obj": page})
