"""Views of the run sheet: one page that leads through the meeting, and its buttons."""

from functools import partial
from typing import TYPE_CHECKING

from django.contrib import messages
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_POST, require_safe

from documents.errors import Refusal
from evaluation.base.core.drawings import qr
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions import attendees, roll, vote, vote_steps
from evaluation.cycle.meeting.actions import run_sheet as run_sheet_actions
from evaluation.cycle.meeting.actions.vote import AgreedOfficer
from evaluation.cycle.meeting.forms.meeting import MOST_ROWS, ScrutineerForm, SkipForm, StepRemarkForm
from evaluation.cycle.meeting.forms.officers import OfficersForm
from evaluation.cycle.meeting.forms.short_run_sheet import ExtraVoterForm
from evaluation.cycle.meeting.forms.speeches import StepSpeechForm
from evaluation.cycle.meeting.live import timed, version_shown
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.run_sheet import sheet_of
from evaluation.cycle.meeting.queries import open_step, poll_of
from evaluation.cycle.meeting.run_sheet.run_offs import is_led_within
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.transitions import (
    ADMIT_VOTER,
    AGREE_SCRUTINEERS,
    DO_STEP,
    HAND_OUT_SLIPS,
    TAKE_BACK_SLIP,
    TURN_WALL,
    UNDO_STEP,
)
from evaluation.cycle.meeting.views.common import meeting_of, person_of
from evaluation.cycle.meeting.views.sheet import OFFICERS_ACTIONS, SHEET, live, officers_form, recount_form
from voting.codes import grouped
from voting.paper.errors import TooFewInChannel
from voting.specs import PrintedSlips, ZeroReport
from voting.states import Role as Office

if TYPE_CHECKING:
    from django.forms import Form

LONGEST_NUMBER = 4  # digits of a page


@never_cache
@require_safe
def run_sheet(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, DO_STEP)
    first = meeting.adds_to if meeting.state == MeetingState.CLOSED else None
    if first and first.state == MeetingState.UNDER_WAY and is_led_within(meeting):
        return redirect("run_sheet", first.code)
    return SHEET.show(request, code)


@never_cache
@require_safe
def run_sheet_now(request: MemberRequest, code: str) -> HttpResponse:
    """What is true at this moment. When another computer has gone on, the whole page follows."""
    meeting = meeting_of(request, code, DO_STEP)
    version = version_shown(meeting)
    sheet = sheet_of(meeting)
    shown = (sheet.now.step.key, sheet.now.waits) if sheet.now else ("", "")
    if (request.GET.get("step", ""), request.GET.get("waits", "")) != shown:
        return HttpResponse(status=204, headers=_reload(request, reverse("run_sheet", args=[code])))
    return timed(render(request, "meeting/parts/live.html", live(meeting, sheet, poll_of(meeting), version)))


def _reload(request: MemberRequest, sheet: str) -> dict[str, str]:
    """A page that answered a button (a wrong PIN, trial slips) would send its form again when it is loaded anew."""
    return {"HX-Refresh": "true"} if request.htmx.current_url_abs_path == sheet else {"HX-Redirect": sheet}


@require_POST
def do_step(request: MemberRequest, code: str) -> HttpResponse:
    """A remark that was typed and not saved yet is saved with the step. With `stay`, only that is saved."""
    meeting, step = meeting_of(request, code, DO_STEP), request.POST.get("step", "")
    remark = StepRemarkForm(request.POST, meeting=meeting)
    # Enter in the field for skipping presses the first button, which is the one that stays
    stays = "stay" in request.POST and (remark.typed or not request.POST.get("skipped"))
    has_remark = step == steps.QUESTIONS and (remark.typed or stays)
    speech = StepSpeechForm(request.POST)
    has_speech = step in steps.SPEECHES and speech.typed
    typed: dict[str, Form] = {"remark_form": remark} if has_remark else {"speech_form": speech} if has_speech else {}

    @transaction.atomic
    def do(*, skipped: str, by: Membership) -> None:
        if "skip" in request.POST and not skipped:
            raise ReasonMissing
        if has_remark:
            run_sheet_actions.add_remark(by=by, **remark.cleaned_data)
        if has_speech:
            run_sheet_actions.add_speech(meeting=meeting, by=by, **speech.cleaned_data)
        if not stays:
            run_sheet_actions.do_step(meeting=meeting, step=step, skipped=skipped, by=by)

    return SHEET.press(
        request,
        code,
        do,
        SkipForm(request.POST, remark=next(iter(typed.values()), None)),
        message="",
        then=None,
        **typed,
    )


@require_POST
def undo_step(request: MemberRequest, code: str) -> HttpResponse:
    do = partial(
        run_sheet_actions.undo_step, meeting=meeting_of(request, code, UNDO_STEP), step=request.POST.get("step", "")
    )
    return SHEET.press(request, code, do, message=_("Step undone. Both actions stay on record."))


@require_POST
def turn_wall(request: MemberRequest, code: str) -> HttpResponse:
    """Show another page of the results; nonsense shows none."""
    page = request.POST.get("page", "")
    number = int(page) if page.isascii() and page.isdecimal() and len(page) < LONGEST_NUMBER else 0
    do = partial(run_sheet_actions.turn_wall, meeting=meeting_of(request, code, TURN_WALL), page=number)
    return SHEET.press(request, code, do, then=redirect(f"{reverse('run_sheet', args=[code])}#wall"))


@sensitive_post_parameters()
@require_POST
def agree_scrutineers(request: MemberRequest, code: str) -> HttpResponse:
    """Enrol whoever was typed in; rows without a name are passed over."""
    meeting = meeting_of(request, code, AGREE_SCRUTINEERS)
    rows = [f"s{number}" for number in range(MOST_ROWS) if f"s{number}-office" in request.POST]
    forms = [ScrutineerForm(request.POST, meeting=meeting, prefix=row) for row in rows]
    if not all(form.is_valid() for form in forms):
        return SHEET.show(request, code, 422, scrutineer_forms=forms)
    typed = [form.cleaned_data for form in forms if form.cleaned_data["attendee"]]
    people = [AgreedOfficer(row["attendee"], Office(row["office"]), row["pin"], row["no_relative"]) for row in typed]
    do = partial(vote.agree_scrutineers, meeting=meeting, people=people)
    return SHEET.press(request, code, do, scrutineer_forms=forms)


@sensitive_post_parameters()
@require_POST
def officers_action(request: MemberRequest, code: str) -> HttpResponse:
    """Open, end, count or certify: the step that is open says which; its officers prove to be there."""
    meeting = meeting_of(request, code, DO_STEP)
    due, poll = open_step(meeting), poll_of(meeting)
    kind = due.kind if due else ""
    if kind not in OFFICERS_ACTIONS or poll is None:
        return redirect("run_sheet", code)
    form = officers_form(poll, kind, request.POST)
    if not form.is_valid():
        return SHEET.show(request, code, 422, officers_form=form)
    try:
        _run_officers_action(meeting, kind, form, request.membership)
    except Refusal as refusal:
        if isinstance(refusal, TooFewInChannel):
            form = officers_form(poll, kind, moving=form.paper.moving(refusal.move, refusal.used))
        # the names stay chosen, the PINs do not
        return SHEET.show(request, code, refusal.status, refusal=refusal, officers_form=form)
    return redirect("run_sheet", code)


def _run_officers_action(meeting: Meeting, kind: str, form: OfficersForm, by: Membership) -> None:
    if form.released:
        vote_steps.count_released_vote(meeting=meeting, cards=form.cards, by=by)
        return
    if kind == steps.CLOSE_VOTE and form.two:
        first, second = form.keys
        destroyed = form.destroyed_count
        vote_steps.end_and_count(
            meeting=meeting, first=first, second=second, paper=form.paper, destroyed=destroyed, by=by
        )
        return
    facts: dict[str, object] = {"first": form.keys[0]}
    if form.two:
        facts["second"] = form.keys[1]
    if kind == steps.CLOSE_VOTE:
        facts["paper"] = form.paper
    if form.cards:
        facts["cards"] = form.cards
    OFFICERS_ACTIONS[kind](meeting=meeting, by=by, **facts)


@sensitive_post_parameters()
@require_POST
def recount_paper(request: MemberRequest, code: str) -> HttpResponse:
    """How many paper ballots lie in the box was wrong when the vote ended."""
    meeting = meeting_of(request, code, DO_STEP)
    form = recount_form(poll_of(meeting), request.POST)
    if form is None:
        return redirect("run_sheet", code)

    def recount(by: Membership, **_typed: object) -> None:
        vote_steps.recount_paper(meeting=meeting, first=form.keys[0], paper=form.paper, by=by)

    return SHEET.press(request, code, recount, form, recount_form=form)


@require_POST
def hand_out_slips(request: MemberRequest, code: str) -> HttpResponse:
    """One person by name, or everybody present who has none yet."""
    meeting = meeting_of(request, code, HAND_OUT_SLIPS)
    people = [person_of(request, meeting)] if request.POST.get("person") else None
    return SHEET.press(request, code, partial(roll.hand_out_slips, meeting=meeting, people=people))


@require_POST
def admit_voter(request: MemberRequest, code: str) -> HttpResponse:
    meeting = meeting_of(request, code, ADMIT_VOTER)
    form = ExtraVoterForm(request.POST, meeting=meeting)
    added = _("The voter was added and checked in. Record it when they take a slip or ballot.")
    return SHEET.press(
        request, code, partial(attendees.admit_voter, meeting=meeting), form, message=added, extra_voter_form=form
    )


@require_POST
def take_back_slip(request: MemberRequest, code: str) -> HttpResponse:
    person = person_of(request, meeting_of(request, code, TAKE_BACK_SLIP))
    return SHEET.press(request, code, partial(roll.take_back_slip, attendee=person))


@never_cache
@require_POST
def open_trial(request: MemberRequest, code: str) -> HttpResponse:
    """Practice only: the answer shows the trial slips, and nothing keeps them."""
    meeting = meeting_of(request, code, DO_STEP)

    def show(slips: PrintedSlips) -> HttpResponse:
        scan = meeting.hall_address.rstrip("/") + reverse("vote", args=[meeting.poll_code]) + "#"
        return SHEET.show(request, code, trial_slips=[(grouped(secret), qr(scan + secret)) for secret in slips.secrets])

    return SHEET.press(request, code, partial(vote_steps.open_trial, meeting=meeting), then=show)


@require_POST
def end_trial(request: MemberRequest, code: str) -> HttpResponse:
    def report(zero: ZeroReport) -> HttpResponse:
        text = _("Trial ballots counted and deleted: %(count)s. The box is empty.")
        messages.success(request, text % {"count": zero.trial_cast})
        return redirect("run_sheet", code)

    meeting = meeting_of(request, code, DO_STEP)
    return SHEET.press(request, code, partial(vote_steps.end_trial_vote, meeting=meeting), then=report)
