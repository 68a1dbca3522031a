"""Pages on which the office records for a deputy."""

from functools import partial

from django import forms
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.forms.recording import DAY, offer_recording
from evaluation.base.core.recording import in_person
from evaluation.base.core.views import answer, check_form, only_for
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

PAGE = "duty/record_for_deputy.html"


@require_http_methods(["GET", "POST"])
@only_for(Role.ORGANISER)
def record_reply(request: MemberRequest, code: str, number: int) -> HttpResponse:
    """`number` is the attendance ID."""
    attendance = get_object_or_404(people_of(activity_of(request.membership, code)), pk=number)
    check_form(request, ANSWER, attendance)
    latest = min(timezone.localdate(), timezone.localdate(attendance.activity.begins_at))
    form = RecordedReplyForm(posted(request), initial={DAY: latest})
    return answer(
        request,
        partial(_reply, attendance=attendance),
        offer_recording(form, request, ANSWER, attendance),
        template=PAGE,
        facts=_context(attendance, _("Record a reply or leave")),
        message=_("Entry recorded."),
        then=redirect("activity", code),
        edits=False,
    )


@transaction.atomic
def _reply(*, attendance: Attendance, by: Membership, reply: str, reason: str) -> None:
    answer_invitation(attendance=attendance, by=by, comes=reply == RecordedReplyForm.COMES, reason=reason)
    if reply == RecordedReplyForm.EXCUSED:
        decide_leave(attendance=attendance, by=in_person(by), granted=True)


@require_http_methods(["GET", "POST"])
@only_for(Role.ORGANISER)
def record_attendance_objection(request: MemberRequest, code: str, number: int) -> HttpResponse:
    attendance = get_object_or_404(people_of(activity_of(request.membership, code)), pk=number)
    check_form(request, OBJECT_TO_LIST, attendance)
    return answer(
        request,
        partial(object_to_attendance, attendance=attendance),
        offer_recording(WordsForm(posted(request)), request, OBJECT_TO_LIST, attendance),
        template=PAGE,
        facts=_context(attendance, _("Record an objection")),
        message=_("Entry recorded."),
        then=redirect("activity", code),
    )


def _context(attendance: Attendance, heading: str) -> dict[str, object]:
    activity = attendance.activity
    back = reverse("activity", args=[activity.code])
    return {"heading": heading, "deputy": attendance.mandate.deputy, "subject": activity, "back": back}


@require_http_methods(["GET", "POST"])
@only_for(Role.ORGANISER)
def record_for_claimant(request: MemberRequest, code: str, name: str) -> HttpResponse:
    """The deputy objects to the decision on an entry (`object`), or takes the entry back (`withdraw`)."""
    record = record_of(request.membership, code)
    if name not in {"object", "withdraw"}:
        raise Http404
    objects = name == "object"
    transition = OBJECT if objects else WITHDRAW
    check_form(request, transition, record)
    heading = _("Record an objection") if objects else _("Record a withdrawal")
    back = reverse("record", args=[code])
    return answer(
        request,
        partial(object_to_record if objects else withdraw_record, record=record),
        offer_recording((WordsForm if objects else forms.Form)(posted(request)), request, transition, record),
        template=PAGE,
        facts={"heading": heading, "deputy": record.mandate.deputy, "subject": record, "back": back},
        message=_("Entry recorded."),
        then=redirect(back),
    )
