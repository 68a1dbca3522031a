"""The buttons that only the short run sheet has."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions import short_steps
from evaluation.cycle.meeting.forms.short_run_sheet import HeadCountForm, OfficerNamesForm, form_for, tellers_form
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import agenda_of, is_absent, is_short, left_out_of, open_step, poll_of
from evaluation.cycle.meeting.transitions import AGREE_SCRUTINEERS, DO_STEP
from evaluation.cycle.meeting.views.common import meeting_of
from evaluation.cycle.meeting.views.sheet import SHEET
from evaluation.cycle.plan.actions import rejoin_round


@require_POST
def short_step(request: MemberRequest, code: str) -> HttpResponse:
    """The head count, all reports at once, or the handing out. A page that the meeting has left behind does nothing."""
    meeting = meeting_of(request, code, DO_STEP)
    due = open_step(meeting)
    if due is None or due.key != request.POST.get("step") or not is_short(meeting):
        return redirect("run_sheet", code)
    if request.POST.keys() & {"absent", "back_in"}:
        return _about_absence(request, meeting, due)
    if due.kind == steps.REPORT:
        return SHEET.press(request, code, partial(short_steps.finish_reports, meeting=meeting, step=due.key))
    form = form_for(meeting, due.kind, poll_of(meeting), request.POST)
    if not isinstance(form, HeadCountForm):
        return redirect("run_sheet", code)

    def record(by: Membership, **_typed: object) -> None:
        if due.kind == steps.SIGN_IN:
            short_steps.start_with(meeting=meeting, present=form.people, extra=form.extra, by=by)
        else:
            short_steps.hand_out_to(meeting=meeting, people=form.people, extra=form.extra, by=by)

    return SHEET.press(request, code, record, form, short_form=form)


def _about_absence(request: MemberRequest, meeting: Meeting, due: steps.Step) -> HttpResponse:
    if back := left_out_of(meeting).filter(code=request.POST.get("back_in", "")).first():
        return SHEET.press(request, meeting.code, partial(rejoin_round, assessment=back, reason="已到会"))
    item = agenda_of(meeting).filter(order=due.order).first()
    if item is None or not is_absent(item):
        return redirect("run_sheet", meeting.code)
    settle = partial(short_steps.settle_absence, agenda_item=item, choice=request.POST.get("absent", ""))
    return SHEET.press(request, meeting.code, settle)


@require_POST
def name_officers(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, AGREE_SCRUTINEERS)
    due, poll = open_step(meeting), poll_of(meeting)
    kind = due.kind if due else ""
    at_count = kind == steps.COUNT
    form = tellers_form(meeting, poll, request.POST) if at_count else form_for(meeting, kind, poll, request.POST)
    if not isinstance(form, OfficerNamesForm):
        return redirect("run_sheet", code)

    def enrol(by: Membership, **_typed: object) -> None:
        short_steps.name_officers(meeting=meeting, people=form.people, by=by)

    if at_count:
        return SHEET.press(request, code, enrol, form, tellers_form=form)
    return SHEET.press(request, code, enrol, form, short_form=form)
