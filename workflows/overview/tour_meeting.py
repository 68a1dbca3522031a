"""The meeting of the demonstration's tour: made-up people take every step but the visitor's own vote."""

from django.db import transaction
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions import (
    AgreedOfficer,
    OfficerPin,
    certify_vote,
    count_vote,
    do_step,
    end_vote,
    open_vote,
)
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.run_sheet import turn_wall
from evaluation.cycle.meeting.actions.short_steps import finish_reports, hand_out_to, name_officers, start_with
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import open_step, poll_of
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.forms.ballot import USUAL_SCALE
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.single.actions import hold_meeting, prepare_phones
from evaluation.cycle.single.outline import Outline
from voting.actions.cast_ballot import cast_ballot
from voting.actions.print_slips import confirm_batch, print_slips
from voting.codes import new_tracker
from voting.models import Poll
from voting.states import Role

TITLE = "代表述职评议会（演示）"
REPORTING = ("柳一", "石二", "乔三")
OFFICERS = {"简如一": (Role.CHIEF, "271828"), "郑无私": (Role.SCRUTINEER, "314159")}  # with their PINs
# the other voters' ballots: for each name, the place of its grade on the scale
BALLOTS = ("000",) * 8 + ("001",) * 5 + ("011",) * 3 + ("012", "102", "122")


def open_meeting(*, by: Membership) -> tuple[Meeting, str]:
    """A meeting whose vote is open, and the one slip that is not used yet."""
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
        finish_reports(meeting=meeting, step=steps.Step(steps.REPORT, 1).key, by=by)
        hand_out_to(meeting=meeting, people=list(meeting.attendees.filter(votes=True)), by=by)
    first, second = _scrutineers(poll)
    open_vote(meeting=meeting, first=first, second=second, by=by)
    own, *others = printed.secrets
    for slip, marks in zip(others, BALLOTS, strict=True):
        cast_ballot(code=poll.code, secret=slip, marks=marks, trackers=[new_tracker() for _name in REPORTING])
    return meeting, own


def go_on(*, meeting: Meeting, by: Membership, until: str = "") -> None:
    """Take the steps that are left before one of the kind `until`. The visitor may have taken some on the run sheet."""
    while (step := open_step(meeting)) and step.kind != until and (poll := poll_of(meeting)):
        if step.kind == steps.CLOSE_VOTE:
            end_vote(meeting=meeting, first=_scrutineers(poll)[0], by=by)
        elif step.kind in {steps.COUNT, steps.CERTIFY}:
            first, second = _scrutineers(poll)
            confirm = count_vote if step.kind == steps.COUNT else certify_vote
            confirm(meeting=meeting, first=first, second=second, by=by)
        elif step.kind == steps.ANNOUNCE:
            announce_results(meeting=meeting, by=by)
            turn_wall(meeting=meeting, page=len(REPORTING) + 1, by=by)  # all in one table
        if open_step(meeting) == step:
            do_step(meeting=meeting, step=step.key, by=by)
        meeting.refresh_from_db()


def _scrutineers(poll: Poll) -> tuple[OfficerPin, OfficerPin]:
    ids = dict(poll.officers.values_list("name", "pk"))
    first, second = (OfficerPin(ids.get(name, 0), pin) for name, (_role, pin) in OFFICERS.items())
    return first, second
