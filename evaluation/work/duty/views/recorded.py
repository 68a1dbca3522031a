"""Pages on which the office records for a deputy."""

from functools import partial
from typing import Any

from django import forms
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.answering import posted
from evaluation.base.core.forms.recording import DAY, offer_recording
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.recording import in_person
from evaluation.base.core.undoing.reversals import page_by_code
from evaluation.base.core.views import only_for
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.work.duty.actions.activities import answer_invitation, decide_leave
from evaluation.work.duty.actions.attendance import object_to_attendance
from evaluation.work.duty.actions.records import object_to_record, withdraw_record
from evaluation.work.duty.forms import RecordedReplyForm, WordsForm
from evaluation.work.duty.models import Attendance
from evaluation.work.duty.queries import people_of
from evaluation.work.duty.transitions import ANSWER, OBJECT, OBJECT_TO_LIST, WITHDRAW
from evaluation.work.duty.views.activities import activity_of
from evaluation.work.duty.views.records import record_of


def _attendance(request: MemberRequest, code: str, number: int) -> Attendance:
    return get_object_or_404(people_of(activity_of(request.membership, code)), pk=number)


def _reply_form(request: MemberRequest, attendance: Attendance) -> RecordedReplyForm:
    latest = min(timezone.localdate(), timezone.localdate(attendance.activity.begins_at))
    return offer_recording(RecordedReplyForm(posted(request), initial={DAY: latest}), request, ANSWER, attendance)


@transaction.atomic
def _reply(*, attendance: Attendance, by: Membership, reply: str, reason: str) -> None:
    answer_invitation(attendance=attendance, by=by, comes=reply == RecordedReplyForm.COMES, reason=reason)
    if reply == RecordedReplyForm.EXCUSED:
        decide_leave(attendance=attendance, by=in_person(by), granted=True)


_recording_page = partial(
    ActionPage[Any],
    guard=only_for(Role.ORGANISER),
    lead=lambda row: row.mandate.deputy.distinct_name,
    button=_("Save entry"),
    message=_("Entry recorded."),
)
_attendance_page = partial(
    _recording_page,
    row=_attendance,
    back=lambda attendance: reverse("activity", args=[attendance.activity.code]),
    trail=lambda attendance: str(attendance.activity),
)
_record_page = partial(
    _recording_page,
    row=lambda request, code: record_of(request.membership, code),
    back=page_by_code("record"),
    trail=str,
)

record_reply = _attendance_page(_reply, _reply_form, transition=ANSWER, title=_("Record a reply or leave"), edits=False)
record_attendance_objection = _attendance_page(
    object_to_attendance,
    lambda request, attendance: offer_recording(WordsForm(posted(request)), request, OBJECT_TO_LIST, attendance),
    title=_("Record an objection"),
)
_FOR_CLAIMANT = {
    "object": _record_page(
        object_to_record,
        lambda request, record: offer_recording(WordsForm(posted(request)), request, OBJECT, record),
        title=_("Record an objection"),
    ),
    "withdraw": _record_page(
        withdraw_record,
        lambda request, record: offer_recording(forms.Form(posted(request)), request, WITHDRAW, record),
        title=_("Record a withdrawal"),
    ),
}


def record_for_claimant(request: MemberRequest, code: str, name: str) -> HttpResponse:
    """The deputy objects to the decision on an entry (`object`), or takes the entry back (`withdraw`)."""
    if name not in _FOR_CLAIMANT:
        raise Http404
    return _FOR_CLAIMANT[name](request, code=code)
