"""The buttons that take back an entry at a meeting. Each stands beside its entry."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.actions import attendees, ways_back
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.meeting.transitions import (
    CHANGE_NAMESAKES,
    DISMISS_OFFICER,
    JOIN_SITTINGS,
    REMOVE_REMARK,
    RESET_CLOCK,
)
from evaluation.cycle.meeting.views.common import meeting_of
from evaluation.cycle.meeting.views.people import PEOPLE
from evaluation.cycle.meeting.views.preparing import MEETING
from evaluation.cycle.meeting.views.sheet import SHEET
from evaluation.cycle.meeting.views.speaking import MINUTES


@require_POST
def remove_remark(request: MemberRequest, code: str, order: int, remark: int) -> HttpResponse:
    meeting = meeting_of(request, code, REMOVE_REMARK)
    removed = get_object_or_404(Remark, agenda_item__meeting=meeting, agenda_item__order=order, pk=remark)
    do = partial(ways_back.remove_remark, remark=removed)
    return MINUTES.press(request, code, do, message=_("Removed from the minutes."))


@require_POST
def reset_clock(request: MemberRequest, code: str, order: int) -> HttpResponse:
    item = get_object_or_404(meeting_of(request, code, RESET_CLOCK).deputies, order=order)
    return SHEET.press(request, code, partial(ways_back.reset_clock, agenda_item=item))


@require_POST
def dismiss_officer(request: MemberRequest, code: str, officer: int) -> HttpResponse:
    meeting = meeting_of(request, code, DISMISS_OFFICER)
    return SHEET.press(request, code, partial(ways_back.dismiss_officer, meeting=meeting, officer=officer))


@require_POST
def change_namesakes(request: MemberRequest, code: str, person: str) -> HttpResponse:
    people = meeting_of(request, code, CHANGE_NAMESAKES).attendees
    attendee, asked = get_object_or_404(people, code=person), request.POST.get("other")
    other = get_object_or_404(people, code=asked) if asked else None
    return PEOPLE.press(request, code, partial(attendees.change_namesakes, attendee=attendee, other=other))


@require_POST
def join_sittings(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, JOIN_SITTINGS)
    return MEETING.press(request, code, partial(ways_back.join_sittings, meeting=meeting))
