"""Shows a meeting's run sheet, in its full and its short form."""

from collections.abc import Callable, Mapping
from dataclasses import asdict
from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST

from documents.disk import is_short_of_room
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions import short_steps, vote_steps
from evaluation.cycle.meeting.actions.vote_steps import PaperCount
from evaluation.cycle.meeting.count.joint import open_ties
from evaluation.cycle.meeting.forms.meeting import WATCHING, ScrutineerForm, StepRemarkForm
from evaluation.cycle.meeting.forms.officers import OfficersForm, PaperCountForm
from evaluation.cycle.meeting.forms.short_run_sheet import (
    ExtraVoterForm,
    HeadCountForm,
    OfficerNamesForm,
    form_for,
    tellers_form,
)
from evaluation.cycle.meeting.forms.speeches import StepSpeechForm
from evaluation.cycle.meeting.live import version_shown
from evaluation.cycle.meeting.models import Meeting, Remark
from evaluation.cycle.meeting.presenters.acting import acting_at
from evaluation.cycle.meeting.presenters.announcement import announcement_of
from evaluation.cycle.meeting.presenters.changes import changes_of, printed_ballots
from evaluation.cycle.meeting.presenters.run_sheet import Sheet, sheet_of
from evaluation.cycle.meeting.queries import (
    agenda_of,
    attendance_of,
    cast_and_issued,
    early_discrepancies_of,
    is_absent,
    is_short,
    left_out_of,
    open_step,
    poll_of,
)
from evaluation.cycle.meeting.run_sheet.checks import TWO_ENTRIES, tellers_missing
from evaluation.cycle.meeting.run_sheet.run_offs import awaits_announcement
from evaluation.cycle.meeting.transitions import AGREE_SCRUTINEERS, CALL_VOTE, DO_STEP
from evaluation.cycle.meeting.views.common import Page, meeting_of
from evaluation.cycle.plan.actions.assessments import rejoin_round
from voting.actions.close_poll import is_released
from voting.actions.enrol_officer import dismissable
from voting.models import Poll
from voting.queries.figures import printings, surplus, turnout
from voting.queries.results import QuestionLine, lines_to_confirm
from voting.states import Role as Office
from voting.states import State

# -- What the page of the run sheet shows.


OFFICERS_ACTIONS: dict[str, Callable[..., object]] = {
    steps.OPEN_VOTE: vote_steps.open_vote,
    steps.CLOSE_VOTE: vote_steps.end_vote,
    steps.COUNT: vote_steps.count_vote,
    steps.CERTIFY: vote_steps.certify_vote,
}
# what was printed is looked at once there are scrutineers to look
BEFORE_SCRUTINEERS = frozenset({steps.SIGN_IN, steps.QUORUM})
# the results stand on the wall, and the clerk turns the pages
ON_THE_WALL = frozenset({steps.ANNOUNCE, steps.PLEDGE, steps.LEADERSHIP, steps.CLOSE})
# somebody may still draw a ballot until the box is opened
DRAWING_STILL = frozenset({steps.CLOSE_VOTE, steps.COUNT})
WITH_OFFICERS = frozenset({steps.SCRUTINEERS, steps.BOX, steps.SLIPS, steps.OPEN_VOTE, steps.COUNT})
PRACTISED_BY = {steps.OPEN_VOTE: "open_trial", steps.CLOSE_VOTE: "end_trial_vote"}
# these belong to a later stage, which knows the results
OUTCOME_BY = {steps.ANNOUNCE: "announce_results", steps.PRIVATE: "keep_results_private"}
OF_LEADERS = frozenset({*OUTCOME_BY, steps.CLOSE})  # a teller may take the other steps


def pressed_there(request: MemberRequest) -> bool:
    """Whether the button of an action that has several stood on the sheet."""
    return request.POST.get("back") == "run_sheet"


def live(meeting: Meeting, sheet: Sheet, poll: Poll | None, version: str) -> dict[str, object]:
    """What the page asks for again and again: the host's sentence, the conditions, what is amiss.

    `version` was read before `sheet` and `poll`, so that what happened in between is asked for once more.
    """
    voting = sheet.now is not None and sheet.now.step.kind == steps.CLOSE_VOTE
    cast, issued = cast_and_issued(poll) if voting else (0, 0)
    return {
        "meeting": meeting,
        "sheet": sheet,
        "attendance": attendance_of(meeting),
        "cast": cast,
        "issued": issued,
        "is_short_of_room": is_short_of_room(),
        "early_discrepancies": early_discrepancies_of(meeting),
        "version": version,
    }


def _button_url(meeting: Meeting, sheet: Sheet) -> str:
    """Where the one button leads; "" while officers with their PINs take its place."""
    if sheet.now is None:
        return ""
    kind = sheet.now.step.kind
    if meeting.practice:
        name = PRACTISED_BY.get(kind, "do_step")
    elif kind in OFFICERS_ACTIONS and not sheet.now.ready:
        return ""
    else:
        name = OUTCOME_BY.get(kind, "do_step")
    return reverse(name, args=[meeting.code])


def _admits(meeting: Meeting, poll: Poll | None) -> bool:
    """Until something is printed, the list of people does that."""
    return not meeting.practice and poll is not None and poll.state in {State.PRINTED, State.OPEN, State.ENDED}


def _is_ahead(meeting: Meeting) -> bool:
    return timezone.localdate(meeting.starts_at) > timezone.localdate()


def _facts(request: MemberRequest, meeting: Meeting) -> dict[str, object]:
    version = version_shown(meeting)
    sheet, poll = sheet_of(meeting), poll_of(meeting)
    kind = sheet.now.step.kind if sheet.now else ""
    voters = _voters_present(meeting, poll) if kind in {steps.SLIPS, *DRAWING_STILL} else []
    undrawn = [row for row in voters if not row["drawn"]]
    leads = CALL_VOTE.may(request.membership, meeting)
    confirming = sheet.now is not None and kind in OFFICERS_ACTIONS and not sheet.now.waits
    waits_for_leader = not leads and not meeting.practice and kind in OF_LEADERS
    speaker = sheet.now.agenda_item if sheet.now else None
    short_form = form_for(meeting, kind, poll) if leads or kind != steps.SCRUTINEERS else None
    absent = speaker is not None and is_short(meeting) and not meeting.practice and is_absent(speaker)
    return {
        **live(meeting, sheet, poll, version),
        "button_url": "" if waits_for_leader or short_form else _button_url(meeting, sheet),
        "absent": speaker if absent else None,
        "left_out": left_out_of(meeting) if leads and kind in {steps.REPORT, steps.SLIPS} else (),
        "short_form": short_form,
        "extra_voter_form": ExtraVoterForm(meeting=meeting) if leads and _admits(meeting, poll) else None,
        "all_reports": speaker is not None and kind == steps.REPORT and is_short(meeting) and not is_absent(speaker),
        "waits_for_leader": waits_for_leader,
        "poll": poll,
        "leads": leads,
        "is_early": leads and kind == steps.SIGN_IN and not meeting.practice and _is_ahead(meeting),
        "officers_form": officers_form(poll, kind) if poll and confirming else None,
        "recount_form": recount_form(poll),
        "voided": poll.events.get(action="void_poll") if poll and poll.state == State.VOID else None,
        "enrolled": list(poll.officers.all()) if poll and kind == steps.SCRUTINEERS else [],
        "scrutineer_forms": [] if is_short(meeting) else _scrutineer_forms(meeting, kind, poll),
        "tellers_form": tellers_form(meeting, poll) if leads and kind == steps.COUNT else None,
        "dismissable": dismissable(poll) if poll and leads and kind in WITH_OFFICERS and not meeting.practice else [],
        "is_final": kind in steps.NEVER_UNDONE - {steps.CLOSE} and not meeting.practice,
        "acting": acting_at(meeting, poll) if kind == steps.SCRUTINEERS else [],
        "remark_form": StepRemarkForm(meeting=meeting) if kind == steps.QUESTIONS else None,
        "remarks": _remarks_at(meeting) if kind == steps.QUESTIONS else [],
        "speech_form": StepSpeechForm(initial={"kind": kind}) if kind in steps.SPEECHES else None,
        "speeches": meeting.speeches.filter(kind=kind),
        "printed_ballots": printed_ballots(meeting, poll),
        "changes": changes_of(meeting) if leads and kind in BEFORE_SCRUTINEERS | {steps.BOX, steps.SLIPS} else None,
        "waiting": voters if kind == steps.SLIPS and not short_form else [],
        "to_draw": len(undrawn),
        "drawing": 0 < len(undrawn) < len(voters),  # begun, and not at its end
        "undrawn": undrawn if kind in DRAWING_STILL and not meeting.practice else None,  # late, or forgotten
        "links": _links(poll.code) if poll else {},
        "printings": printings(poll) if poll and kind not in BEFORE_SCRUTINEERS else [],
        "announcement": announcement_of(meeting) if kind in ON_THE_WALL else None,
        "offers_run_off": leads and _offers_run_off(meeting, sheet),
        "result_sheet": _result_sheet(meeting, poll),
        "to_confirm": _to_confirm(poll, kind) if leads and not meeting.practice else [],
    }


SHEET = Page("run_sheet", "meeting/run_sheet.html", _facts)


def officers_form(
    poll: Poll, kind: str, data: Mapping[str, str] | None = None, moving: PaperCount | None = None
) -> OfficersForm:
    """Who confirms the step that is open; where paper was printed, it is counted as the vote ends.

    moving  paper ballots that two officers cast with slips before they confirm
    """
    officers = list(poll.officers.filter(role__in=WATCHING))
    if kind != steps.CLOSE_VOTE:
        counting = kind == steps.COUNT
        cards, released = counting and bool(poll.key_cards), counting and is_released(poll)
        return OfficersForm(data, officers=officers, two=True, cards=cards, released=released)
    # one officer alone may still end the vote; the box then asks for two
    two = data is None or "officer2" in data
    if not poll.printed_paper:
        return OfficersForm(data, officers=officers, two=two, spares=surplus(poll))
    is_moving = moving is not None or bool(data and data.get("moved", "0") != "0")
    figures = turnout(poll)
    return PaperCountForm(
        data,
        officers=officers,
        two=two or is_moving,
        moving=is_moving,
        fewest=figures.issued - figures.printed_slips,
        spares=0 if figures.printed_slips else surplus(poll),  # spare slips may yet be needed for paper ballots
        initial=asdict(moving) if moving else None,
    )


def recount_form(poll: Poll | None, data: Mapping[str, str] | None = None) -> PaperCountForm | None:
    """To put right how many paper ballots lie in the box, from the end of casting until it is opened."""
    if poll is None or poll.state != State.ENDED or not poll.printed_paper:
        return None
    counted = {"issued": poll.paper_issued, "returned": poll.paper_returned}
    officers = list(poll.officers.filter(role__in=WATCHING))
    return PaperCountForm(data, officers=officers, two=False, initial=counted, prefix="recount")


def _offers_run_off(meeting: Meeting, sheet: Sheet) -> bool:
    is_called = sheet.now is not None and sheet.now.calls_run_off
    return is_called and bool(open_ties(meeting)) and not awaits_announcement(meeting)


def _remarks_at(meeting: Meeting) -> list[Remark]:
    remarks = Remark.objects.filter(agenda_item__meeting=meeting)
    return list(remarks.select_related("agenda_item__assessment__mandate__deputy"))


def _result_sheet(meeting: Meeting, poll: Poll | None) -> str:
    """The address of 测评结果报告单, once there are results."""
    if poll is None or poll.state != State.ANNOUNCED or meeting.practice:
        return ""
    return reverse("paper", args=[meeting.plan.code, f"result_sheet-{meeting.code}"])


def _to_confirm(poll: Poll | None, kind: str) -> list[QuestionLine]:
    """The count, for the two who certify it."""
    return lines_to_confirm(poll) if poll and poll.state == State.COUNTED and kind == steps.CERTIFY else []


def _links(poll_code: str) -> dict[str, str]:
    """Pages of the vote's own layer."""
    names = ("print_slips", "enter_paper", "vote", "void_poll", "reconciliation", "zero_report", "officers")
    return {name: reverse(name, args=[poll_code]) for name in names}


def _scrutineer_forms(meeting: Meeting, kind: str, poll: Poll | None) -> list[ScrutineerForm]:
    """Rows to enrol people in: at their own step, and at the count while paper waits for a second teller."""
    if poll is None:
        return []
    if kind == steps.COUNT and tellers_missing(poll):
        offices = (Office.TELLER,) * TWO_ENTRIES
    elif kind == steps.SCRUTINEERS:
        # each paper ballot is typed in by two people, and neither of them is one of the two who watch
        tellers = TWO_ENTRIES if poll.printed_paper else 1
        offices = (Office.CHIEF, Office.SCRUTINEER, *(Office.TELLER,) * tellers)
    else:
        return []
    return [
        ScrutineerForm(meeting=meeting, prefix=f"s{number}", initial={"office": office})
        for number, office in enumerate(offices)
    ]


def _voters_present(meeting: Meeting, poll: Poll | None) -> list[dict[str, object]]:
    """Voters who are present, and whether they have drawn a ballot."""
    drawn = dict(poll.roll.values_list("ref", "drawn")) if poll else {}
    present = meeting.attendees.filter(votes=True, presence="present")
    return [{"person": person, "drawn": drawn.get(person.ref, False)} for person in present]


# -- The buttons that only the short run sheet has.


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


def _about_absence(request: MemberRequest, meeting: Meeting, due: steps.RunSheetStep) -> HttpResponse:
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
