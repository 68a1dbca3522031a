"""The guided tour through the demonstration."""

from functools import partial
from http import HTTPStatus

from django.db import transaction
from django.forms import Form
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import get_language
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.drawings import qr
from evaluation.base.core.views import answer
from evaluation.base.roster.accounts.demo_accounts import may_take_tour
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest, phones_reach, printed_address
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.run_sheet import do_step, turn_wall
from evaluation.cycle.meeting.actions.short_steps import finish_reports, hand_out_to, name_officers, start_with
from evaluation.cycle.meeting.actions.vote import AgreedOfficer
from evaluation.cycle.meeting.actions.vote_steps import OfficerPin, certify_vote, count_vote, end_vote, open_vote
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import open_step, poll_of
from evaluation.cycle.meeting.states import MeetingState, VotingBy
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.forms.ballot import USUAL_SCALE
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.single.actions import hold_meeting, prepare_phones
from evaluation.cycle.single.outline import Outline
from evaluation.cycle.single.presenters import single_meetings
from evaluation.outcomes.appraisal.commending.queries import plan_of_year
from voting.actions.cast_ballot import cast_ballot
from voting.actions.print_slips import confirm_batch, print_slips
from voting.codes import new_tracker
from voting.models import Poll
from voting.queries.figures import turnout
from voting.states import Role, State

# -- The tour's meeting. Fictitious people do everything except cast the visitor's own vote.


TITLE = "代表述职评议会（演示）"
REPORTING = ("柳一", "石二", "乔三")
OFFICERS = {"简如一": (Role.CHIEF, "271828"), "郑无私": (Role.SCRUTINEER, "314159")}  # name → role and PIN
# The other voters' ballots. Each digit is the index of the grade for one name in REPORTING.
BALLOTS = ("000",) * 8 + ("001",) * 5 + ("011",) * 3 + ("012", "102", "122")


def open_meeting(*, by: Membership) -> tuple[Meeting, str]:
    """Create a meeting with an open vote and cast the other ballots. Return it and the secret of the visitor's slip."""
    outline = Outline(
        title=TITLE,
        starts_at=timezone.localtime().replace(second=0, microsecond=0),
        place="会议中心一楼",
        host_name=by.user.name,
        reporting=tuple(map(TypedName, REPORTING)),
        voter_count=len(BALLOTS) + 1,
        voting_by=VotingBy.PHONE,
        scale=USUAL_SCALE,
    )
    with transaction.atomic():
        meeting = hold_meeting(congress=by.congress, outline=outline, by=by, from_roster=False)
        poll = prepare_phones(meeting=meeting, by=by)
        printed = print_slips(poll=poll, by=organiser(by), count=outline.voter_count)
        confirm_batch(poll=poll, by=organiser(by), batch_id=printed.batch_id)
        meeting.refresh_from_db()
        start_with(meeting=meeting, present=list(meeting.attendees.all()), by=by)
        agreed = [AgreedOfficer(None, *post, no_relative=True, typed_name=name) for name, post in OFFICERS.items()]
        name_officers(meeting=meeting, people=agreed, by=by)
        finish_reports(meeting=meeting, step=steps.RunSheetStep(steps.REPORT, 1).key, by=by)
        do_step(meeting=meeting, step=steps.QUESTIONS, by=by)
        hand_out_to(meeting=meeting, people=list(meeting.attendees.filter(votes=True)), by=by)
    first, second = _scrutineers(poll)
    open_vote(meeting=meeting, first=first, second=second, by=by)
    own, *others = printed.secrets
    for slip, marks in zip(others, BALLOTS, strict=True):
        cast_ballot(code=poll.code, secret=slip, marks=marks, trackers=[new_tracker() for _name in REPORTING])
    return meeting, own


def run_remaining_steps(*, meeting: Meeting, by: Membership, until: str = "") -> None:
    """Do the run sheet's remaining steps, stopping before one of the kind `until`. The visitor may have done some."""
    while (step := open_step(meeting)) and step.kind != until and (poll := poll_of(meeting)):
        if step.kind == steps.CLOSE_VOTE:
            end_vote(meeting=meeting, first=_scrutineers(poll)[0], by=by)
        elif step.kind in {steps.COUNT, steps.CERTIFY}:
            first, second = _scrutineers(poll)
            confirm = count_vote if step.kind == steps.COUNT else certify_vote
            confirm(meeting=meeting, first=first, second=second, by=by)
        elif step.kind == steps.ANNOUNCE:
            announce_results(meeting=meeting, by=by)
            turn_wall(meeting=meeting, page=len(REPORTING) + 1, by=by)  # the last page shows all results in one table
        if open_step(meeting) == step:
            do_step(meeting=meeting, step=step.key, by=by)
        meeting.refresh_from_db()


def _scrutineers(poll: Poll) -> tuple[OfficerPin, OfficerPin]:
    ids = dict(poll.officers.values_list("name", "pk"))
    first, second = (OfficerPin(ids.get(name, 0), pin) for name, (_role, pin) in OFFICERS.items())
    return first, second


# -- The tour's page: hold a meeting, vote on a phone, see the hall screen, open the documents.


SLIP = "tour_slip"  # the session key for the meeting's code and the visitor's slip


@never_cache
@require_http_methods(["GET", "POST"])
def tour(request: MemberRequest) -> HttpResponse:
    """Show the tour and run its steps. It casts fictitious ballots, so it exists only in a demonstration office."""
    if not may_take_tour(request.membership):
        raise Http404
    toured = single_meetings(request.membership).filter(title=TITLE)
    meeting = toured.filter(state=MeetingState.UNDER_WAY).first()
    if request.htmx and "ballot" in _facts(request, meeting):  # the page polls until the visitor has voted
        return HttpResponse(status=HTTPStatus.NO_CONTENT)

    def take_step(*, by: Membership) -> None:
        is_stranded = "again" in request.POST and not _slip(request, meeting)
        if is_stranded or ("open" in request.POST and not _is_voting(meeting)):
            if meeting:
                run_remaining_steps(meeting=meeting, by=by)
            opened, slip = open_meeting(by=by)
            request.session[SLIP] = [opened.code, slip]
        elif "announce" in request.POST and meeting:
            run_remaining_steps(
                meeting=meeting, by=by, until=steps.CLOSE
            )  # the hall screen shows the result until closing
        elif "close" in request.POST and meeting:
            run_remaining_steps(meeting=meeting, by=by)

    then = redirect("single_meeting", meeting.code) if "close" in request.POST and meeting else redirect("tour")
    facts = partial(_facts, request, meeting)
    return answer(request, take_step, Form(posted(request)), template="workflows/tour.html", facts=facts, then=then)


def _is_voting(meeting: Meeting | None) -> bool:
    poll = poll_of(meeting) if meeting else None
    return poll is not None and poll.state != State.ANNOUNCED


def _slip(request: MemberRequest, meeting: Meeting | None) -> str:
    """Return the secret of the visitor's slip, or "" if the meeting was started in another browser."""
    code, slip = request.session.get(SLIP, ("", ""))
    return slip if meeting and code == meeting.code else ""


def _finished_year(by: Membership) -> dict[str, object]:
    """Return the plan and the appraisal of the first year in which the office chose outstanding deputies."""
    choice = by.congress.commendations.order_by("year").first()
    if choice is None:
        return {}
    return {
        "finished": plan_of_year(by.congress_id, choice.year, choice.term_id),
        "appraisal": by.congress.appraisals.filter(year=choice.year).first(),
    }


def _facts(request: MemberRequest, meeting: Meeting | None) -> dict[str, object]:
    facts: dict[str, object] = {"meeting": meeting, "others": len(BALLOTS), "voters": len(BALLOTS) + 1}
    facts |= _finished_year(request.membership)
    poll = poll_of(meeting) if meeting else None
    if meeting is None or poll is None:
        return facts
    facts |= {"is_voting": _is_voting(meeting), "has_result": poll.state == State.ANNOUNCED}
    facts["pins"] = [pin for _role, pin in OFFICERS.values()]
    if poll.state != State.OPEN:
        return facts
    if turnout(poll).cast > len(BALLOTS):
        facts["all_voted"] = True
    elif not (slip := _slip(request, meeting)):
        facts["is_stranded"] = True
    else:
        ballot = f"{reverse('vote', args=[poll.code], query={'lang': get_language()})}#{slip}"
        facts["ballot"] = ballot
        facts["ballot_code"] = qr(printed_address(request, ballot)) if phones_reach(request) else ""
    return facts
