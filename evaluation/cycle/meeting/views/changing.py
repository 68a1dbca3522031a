"""Views for changed plans: details, oral and written reports, names, new ballots, sittings by constituency."""

from functools import partial

from django.contrib import messages
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.undoing.reversals import page_by_code
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.actions import change
from evaluation.cycle.meeting.forms.changes import AfterwardsForm, ChangeForm, DeliveriesForm, DeliveryForm, NameForm
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.proceedings.spelling import correction_note, names_at, things_at
from evaluation.cycle.meeting.queries import agenda_of, rules_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.transitions import (
    CORRECT_NAME,
    SET_DELIVERY,
    SETTLE_CHANGES,
    SPLIT,
    WITHDRAW_VOTE,
)
from evaluation.cycle.meeting.views.common import meeting_of
from evaluation.cycle.meeting.views.preparing import MEETING
from evaluation.cycle.meeting.views.sheet import SHEET, pressed_there


def _is_closed(meeting: Meeting) -> bool:
    return meeting.state == MeetingState.CLOSED


change_meeting = ActionPage(
    change.change_meeting,
    lambda request, meeting: (AfterwardsForm if _is_closed(meeting) else ChangeForm)(posted(request), meeting=meeting),
    row=meeting_of,
    title=lambda meeting: _("Details for the minutes") if _is_closed(meeting) else _("Change meeting details"),
    lead=lambda meeting: (
        _("The votes and results stay as they are, and no document calls this a correction.")
        if _is_closed(meeting)
        else _("The agenda and the list stay. After saving, you see what to print again and whom to tell.")
    ),
    button=gettext_lazy("Save changes"),
    back=page_by_code("meeting"),
    trail=gettext_lazy("Back to meeting"),
    message=gettext_lazy("Changes saved."),
)


@require_POST
def settle_changes(request: MemberRequest, code: str) -> HttpResponse:
    do = partial(change.settle_changes, meeting=meeting_of(request, code, SETTLE_CHANGES))
    return (SHEET if pressed_there(request) else MEETING).press(request, code, do)


@require_POST
def withdraw_vote(request: MemberRequest, code: str) -> HttpResponse:
    do = partial(change.withdraw_vote, meeting=meeting_of(request, code, WITHDRAW_VOTE))
    form = ReasonForm(request.POST, auto_id="withdraw_%s")
    message = _("The vote is withdrawn. Destroy what was printed, then prepare the vote again.")
    page = SHEET if pressed_there(request) else MEETING
    return page.press(request, code, do, form, message=message, withdraw_form=form)


@require_POST
def split_meeting(request: MemberRequest, code: str) -> HttpResponse:
    def show(sittings: list[Meeting]) -> HttpResponse:
        messages.success(request, _("Voters now rate their own constituency's deputies. Sittings: %d") % len(sittings))
        return redirect("meetings") if len(sittings) > 1 else redirect("meeting", code)

    do = partial(change.split_meeting, meeting=meeting_of(request, code, SPLIT))
    return MEETING.press(request, code, do, then=show)


@require_http_methods(["GET", "POST"])
def set_deliveries(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code)
    check_form(request, SET_DELIVERY, meeting)
    form = DeliveriesForm(posted(request), agenda=list(agenda_of(meeting)))

    @transaction.atomic
    def save(by: Membership, **_typed: str) -> None:
        for item, delivery, reason in form.changes():
            change.set_delivery(agenda_item=item, delivery=delivery, reason=reason, by=by)

    return answer(
        request,
        save,
        form,
        template="meeting/set_deliveries.html",
        facts={"meeting": meeting, "written_on_ballot": rules_of(meeting).written_on_ballot},
        message=_("Changes saved."),
        then=redirect("meeting", code),
    )


@require_POST
def set_delivery_at_turn(request: MemberRequest, code: str, order: int) -> HttpResponse:
    item = get_object_or_404(meeting_of(request, code, SET_DELIVERY).deputies, order=order)
    form = DeliveryForm(request.POST)
    return SHEET.press(request, code, partial(change.set_delivery, agenda_item=item), form, delivery_form=form)


@require_http_methods(["GET", "POST"])
def correct_name(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code)
    check_form(request, CORRECT_NAME, meeting)
    return answer(
        request,
        partial(change.correct_name, meeting=meeting),
        NameForm(posted(request), names=names_at(meeting), things=things_at(meeting)),
        template="meeting/correct_name.html",
        facts={"meeting": meeting, "note": correction_note(meeting)},
        message=_("Name corrected."),
        then=redirect("meeting", code),
    )
