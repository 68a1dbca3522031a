"""What each user may do in the vote of a meeting, and who is rated in it: `voting` knows no user accounts."""

from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.translation import gettext as _

from documents.vocabulary import DEPUTY
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.attendees.constituencies import other_constituency
from evaluation.cycle.meeting.count.joint import open_ties
from evaluation.cycle.meeting.errors import MeetingOver
from evaluation.cycle.meeting.models import Attendee, Meeting, on_agenda
from evaluation.cycle.meeting.queries import namesakes_open, visible_to
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.transitions import CALL_VOTE, DO_STEP, being_evaluated, helper, is_evaluated
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.relations import oneself
from evaluation.cycle.plan.states import IN_FORCE, PlanState
from voting.access import StaffAccess
from voting.states import SIGNED

if TYPE_CHECKING:
    from django.http import HttpRequest

    from voting.models import Poll


def staff_access(request: HttpRequest, poll: Poll) -> StaffAccess | None:
    """The staff of the meeting whose vote this is, void rounds included; a leader at the own group's only."""
    member = getattr(request, "membership", None)
    if member is None:
        return None
    codes = {poll.code}
    while (following := getattr(poll, "next", None)) is not None:
        poll = following
        codes.add(poll.code)
    receives = member.role == Role.PRESIDIUM
    meetings = visible_to(member).filter(poll_code__in=codes)
    meeting = (meetings if receives else meetings.filter(helper(member))).first()
    if meeting is None:
        return None
    if is_evaluated(member, meeting):
        raise being_evaluated(CALL_VOTE, meeting)
    is_open = meeting.plan.state == PlanState.RUNNING  # afterwards the vote is only read
    leads, helps = CALL_VOTE.may(member, meeting), DO_STEP.may(member, meeting)
    may_void = meeting.plan.state in IN_FORCE and poll.state in SIGNED  # nothing else can be done to a signed count
    return StaffAccess(
        organiser=organiser(member) if (is_open or may_void) and leads else None,
        may_operate=(is_open or may_void) and helps,
        may_view=helps,
        may_read_book=leads or receives,
        back=(reverse("run_sheet", args=[meeting.code]), _("Run sheet")),
        hall_address_url=reverse("set_hall_address", args=[meeting.code]) if is_open and leads else "",
        voting_by=meeting.voting_by,
        void_refusal=MeetingOver() if meeting.state == MeetingState.CLOSED and not may_void else None,
        print_refusal=(namesakes_open(meeting) or other_constituency(meeting)) if is_open and leads else None,
    )


def is_rated(poll: Poll, ref: str) -> bool:
    """Whether an account ("membership:5") or an attendee ("attendee:7") is rated in the vote."""
    kind, _colon, number = ref.partition(":")
    if kind == "membership":
        by = Membership.objects.select_related("user").get(pk=number)
        return Assessment.objects.filter(oneself(by), code__in=poll.questions.values("ref")).exists()
    return kind == "attendee" and Attendee.objects.filter(on_agenda(), pk=number).exists()


def vocabulary_at(poll_code: str) -> str:
    """Return the words of the plan whose meeting holds this vote."""
    meeting = Meeting.objects.filter(poll_code=poll_code).select_related("plan").first()
    return vocabulary_of(meeting.plan) if meeting else DEPUTY


def awaits_run_off(poll: Poll) -> bool:
    ballot = poll.vote_rules.ballot
    meetings = Meeting.objects.filter(poll_code=poll.code, state=MeetingState.UNDER_WAY)
    return bool(ballot.seats or ballot.last) and any(map(open_ties, meetings.filter(adds_to=None)))
