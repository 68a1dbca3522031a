"""Practice: the whole meeting on a copy with a trial vote of its own. The meeting itself is never touched."""

from evaluation.base.core.audit import log_event
from evaluation.base.core.codes import public_code
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.attendees import fill_attendees
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.attendees.invitees import LINKS
from evaluation.cycle.meeting.models import DETAIL_NAMES, AgendaItem, Attendee, Meeting, Remark
from evaluation.cycle.meeting.queries import deputies_without_meeting, poll_of, rules_of
from evaluation.cycle.meeting.states import MeetingState, Presence
from evaluation.cycle.meeting.transitions import END_PRACTICE, START_PRACTICE
from voting.actions.begin_trial import discard_practice
from voting.actions.print_slips import print_slips


@action(START_PRACTICE)
def start_practice(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """The copy on which the meeting is practised; the one that is there, should somebody practise already.

    What is not prepared yet is taken from the plan. Raises what the vote refuses (voting.errors).
    """
    running = Meeting.with_practice.filter(practice_of=meeting).first()
    if running is not None:
        return Logged(running, facts=None)
    copy = _copy(meeting, by)
    poll = call_vote(meeting=copy, by=by)
    print_slips(poll=poll, by=organiser(by), count=0, paper=poll.vote_rules.k)
    copy.refresh_from_db()
    log_event(by, START_PRACTICE.name, meeting)  # the wall of the meeting itself shows no change
    return Logged(copy, facts=None)


@action(END_PRACTICE)
def end_practice(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """Delete the copy with all that was practised on it; returns the meeting itself."""
    original = Meeting.objects.get(practice_run=meeting)
    poll = poll_of(meeting)
    if poll is not None:
        discard_practice(poll)
    Remark.objects.filter(agenda_item__meeting=meeting).delete()
    for rows in (meeting.steps_done, meeting.deputies, meeting.attendees):
        rows.all().delete()
    meeting.delete()
    log_event(by, END_PRACTICE.name, original)
    return Logged(original, facts=None)


def _copy(meeting: Meeting, by: Membership) -> Meeting:
    fields = ("plan_id", "group_id", "title", "place", "starts_at", *DETAIL_NAMES, "hall_address", "electorate")
    facts = {name: getattr(meeting, name) for name in (*fields, "voter_group", "run_off_seats")}
    copy = Meeting.with_practice.create(**facts, practice_of=meeting, state=MeetingState.READY)
    placed = list(meeting.deputies.values_list("assessment", flat=True))
    agenda = placed or deputies_without_meeting(meeting).values_list("pk", flat=True)
    AgendaItem.objects.bulk_create(
        AgendaItem(meeting=copy, assessment_id=pk, order=order) for order, pk in enumerate(agenda, start=1)
    )
    Attendee.objects.bulk_create(expected_again(person, copy) for person in meeting.attendees.all())
    if copy.attendees.filter(votes=True).count() < rules_of(meeting).smallest_group:
        fill_attendees(meeting=copy, by=by)
    return copy


def expected_again(person: Attendee, copy: Meeting) -> Attendee:
    """The same person on the list of the copy, not here yet."""
    fields = (
        "name",
        "title",
        "votes",
        "staff",
        "is_body",
        "order",
        "initials",
        "pinyin",
        *(f"{name}_id" for name in LINKS),
    )
    facts = {name: getattr(person, name) for name in fields}
    return Attendee(meeting=copy, code=public_code(), presence=Presence.EXPECTED, **facts)
