"""The papers of a meeting that can be made now."""

from collections.abc import Iterator
from functools import partial

from documents.facts import HalfBallot, NamePlates, RunOffBallot
from documents.vocabulary import DECISION
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.count import ballot, zero_report
from evaluation.cycle.meeting.papers.hall import agenda, meeting_notice, name_cards, sign_in_sheet
from evaluation.cycle.meeting.papers.minutes import (
    invitation,
    leave_request,
    meeting_record,
    meeting_summary,
    reply_slip,
    to_be_invited,
)
from evaluation.cycle.meeting.papers.script import decision_rules, host_script
from evaluation.cycle.meeting.queries import poll_of, rated_on, rules_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.run_sheet.run_offs import continues_meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.papers.registry import Offer, meeting_papers

FOR_GUESTS_AND_LEADERS = ("comment_outline", "invitation", "name_cards", "name_plates")  # offered beside the pack
PAPERS_OF_THE_VOTE = 20  # the order at which they begin
ON_HALF_A_SHEET = 4  # deputies whose ballot fits on A5


@meeting_papers.register(order=10)
def preparation(meeting: Meeting) -> Iterator[Offer]:
    if meeting.adds_to_id:  # nobody reports there
        if meeting.run_off_seats and not tally_of(meeting):
            yield Offer("host_script", partial(host_script, meeting))
        if not (tally_of(meeting) or continues_meeting(meeting)):
            yield Offer("sign_in_sheet", partial(sign_in_sheet, meeting))
        return
    if tally_of(meeting):  # what was sent out is not known; a list that was drawn up here is
        if meeting.attendees.exists():
            yield Offer("meeting_notice", partial(meeting_notice, meeting))
            yield Offer("agenda", partial(agenda, meeting))
        yield from _for_the_chair(meeting)
        return
    yield Offer("meeting_notice", partial(meeting_notice, meeting))
    if to_be_invited(meeting):
        yield Offer("invitation", partial(invitation, meeting))
    yield Offer("reply_slip", partial(reply_slip, meeting))
    yield Offer("leave_request", partial(leave_request, meeting))
    yield Offer("agenda", partial(agenda, meeting))
    yield from _for_the_chair(meeting)
    yield Offer("sign_in_sheet", partial(sign_in_sheet, meeting))
    yield Offer("name_cards", partial(name_cards, meeting))
    yield Offer("name_plates", partial(name_cards, meeting, NamePlates))


def _for_the_chair(meeting: Meeting) -> Iterator[Offer]:
    yield Offer("host_script", partial(host_script, meeting))
    if vocabulary_of(meeting.plan) == DECISION:
        yield Offer("decision_rules", partial(decision_rules, meeting))


@meeting_papers.register(order=PAPERS_OF_THE_VOTE)
def ballots(meeting: Meeting) -> Iterator[Offer]:
    if tally_of(meeting):
        return
    yield Offer("ballot", partial(ballot, meeting))
    if rated_on(meeting).count() * len(rules_of(meeting).ballot.marked_names) <= ON_HALF_A_SHEET:
        yield Offer("half_ballot", partial(ballot, meeting, HalfBallot))
    if vocabulary_of(meeting.plan) == DECISION and rules_of(meeting).ballot.seats and not meeting.adds_to_id:
        yield Offer("run_off_ballot", partial(ballot, meeting, RunOffBallot))
    poll = poll_of(meeting)
    if poll and poll.events.filter(action="open_poll").exists():
        yield Offer("zero_report", partial(zero_report, meeting, poll))


@meeting_papers.register(order=40)
def minutes(meeting: Meeting) -> Iterator[Offer]:
    if meeting.state == MeetingState.CLOSED and not meeting.adds_to_id:
        yield Offer("meeting_record", partial(meeting_record, meeting))
        yield Offer("meeting_summary", partial(meeting_summary, meeting))
