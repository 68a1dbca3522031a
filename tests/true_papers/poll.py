"""Leads a meeting whose first box the product counts through its run sheet."""

from collections.abc import Callable

from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.attendees import sign_in
from evaluation.cycle.meeting.actions.run_sheet import turn_wall
from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers, call_vote
from evaluation.cycle.meeting.actions.vote_steps import OfficerPin, PaperCount, count_vote, end_vote, open_vote
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import open_step
from evaluation.cycle.result.actions import announce_results, keep_results_private
from tests.evaluation.cycle.meeting.hall import ORGANISER, PIN, Hall
from tests.true_papers.record import COMMENT, Record
from voting.actions.cast_ballot import cast_ballot
from voting.actions.enrol_officer import identify_officer
from voting.actions.enter_paper import enter_paper
from voting.actions.update_roll import update_roll
from voting.codes import new_tracker
from voting.states import Role

OFFICES = (Role.CHIEF, Role.SCRUTINEER, Role.TELLER, Role.TELLER)


def hold_poll(record: Record, meeting: Meeting, by: Membership, look_at_the_wall: Callable[[], None]) -> None:
    hall, box = Hall(None, meeting.plan, meeting, [], by), record.boxes[0]
    call_vote(meeting=meeting, by=by)
    if box.way != "paper":
        hall.print(box.heads.due)
    if box.way != "phone":
        hall.print_paper(box.heads.due)
    reporting = meeting.attendees.filter(votes=False).exclude(name=record.absent)
    for person in [*hall.voters[: box.heads.present], *reporting]:
        sign_in(attendee=person, by=by)
    while hall.fresh().state != "closed":
        _do_step(hall, record, look_at_the_wall)


def _do_step(hall: Hall, record: Record, look_at_the_wall: Callable[[], None]) -> None:
    step, box = open_step(hall.meeting), record.boxes[0]
    match step.kind:
        case "scrutineers":
            _enrol(hall)
            hall.do(step.key)
        case "slips":
            poll = hall.poll
            for entry in poll.roll.filter(may_vote=True, attendance="present")[: box.heads.issued]:
                update_roll(poll=poll, by=ORGANISER, entry_id=entry.pk, drawn=True)
            hall.do(step.key)
        case "open_vote":
            ballots = record.ballots(box)
            _vote(hall, ballots[: box.by_phone], ballots[box.by_phone :])
        case "announce":
            for page in (1, len(record.rated) + 1):  # the first subject, and all of them
                turn_wall(meeting=hall.meeting, page=page, by=hall.by)
                look_at_the_wall()
            announce_results(meeting=hall.fresh(), by=hall.by)
        case "private":
            keep_results_private(meeting=hall.meeting, by=hall.by)
            look_at_the_wall()
        case _:
            hall.do(step.key)


def _enrol(hall: Hall) -> None:
    people = [
        AgreedOfficer(person, office, PIN, no_relative=True)
        for person, office in zip(hall.voters, OFFICES, strict=False)
    ]
    enrolled = agree_scrutineers(meeting=hall.meeting, people=people, by=hall.by)
    hall.keys = [OfficerPin(officer.officer_id, PIN) for officer in enrolled]


def _vote(hall: Hall, by_phone: list[str], on_paper: list[str]) -> None:
    """One voter keeps a ballot: a paper one, if there is any. The first phone has a comment on the first subject."""
    chief, scrutineer, *tellers = hall.keys
    open_vote(meeting=hall.meeting, first=chief, second=scrutineer, by=hall.by)
    poll = hall.poll
    lines = poll.questions.count()
    for number, marks in enumerate(by_phone):
        trackers, remarks = [new_tracker() for _line in range(lines)], None if number else {1: COMMENT}
        cast_ballot(code=poll.code, secret=hall.slips[number], marks=marks, trackers=trackers, remarks=remarks)
    paper = PaperCount(issued=len(on_paper) + bool(on_paper), returned=len(on_paper))
    end_vote(meeting=hall.meeting, first=chief, paper=paper, by=hall.by)
    poll = hall.poll
    for key in tellers if on_paper else ():
        teller = identify_officer(poll=poll, officer_id=key.officer_id, pin=PIN)
        for number, marks in enumerate(on_paper, start=1):
            enter_paper(poll=poll, by=teller, number=number, marks=marks)
    hall.destroy_the_rest()
    count_vote(meeting=hall.meeting, first=scrutineer, second=chief, by=hall.by)
    hall.certify()
