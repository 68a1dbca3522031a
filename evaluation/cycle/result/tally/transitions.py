"""Who may record a tally and correct it: whoever leads the meeting and is not rated at it."""

from django.db.models import Exists, OuterRef, Q, QuerySet

from evaluation.base.core.recording import Recordable
from evaluation.base.core.undoing.way_back import REPEAT, Correction
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.meeting.queries import rated_in
from evaluation.cycle.meeting.states import NOT_OVER, MeetingState
from evaluation.cycle.meeting.transitions import (
    IN_TURN,
    NOT_CANCELLED,
    OPEN_YEAR,
    REAL,
    evaluated,
    leader,
    leading_for_real,
)
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from voting.models import Poll
from voting.states import BEFORE_OPENING, State

CLOSED = MeetingState.CLOSED


def with_readable_sheet(by: Membership) -> QuerySet[Meeting]:
    """The signed sheet shows every row: it is for whoever leads, and for the presidium, unless they are rated."""
    receives = Q(plan__congress=by.congress_id) if by.role == Role.PRESIDIUM else leader(by)
    return Meeting.objects.filter(receives).exclude(evaluated(by))


# a meeting that has ended can take a tally if its vote was void
RECORD_TALLY = leading_for_real(
    "result.record_tally",
    within={*NOT_OVER, CLOSED},
    to=CLOSED,
    needs=[OPEN_YEAR, REAL, IN_TURN],
    back=Correction("result.withdraw_tally"),
)
CORRECT_TALLY = leading_for_real("result.correct_tally", within={CLOSED}, needs=[NOT_CANCELLED, REAL], back=REPEAT)
FILE_SIGNED_TALLY = leading_for_real(
    "result.file_signed_tally",
    within={CLOSED},
    needs=[NOT_CANCELLED, REAL],
    recorded=Recordable(leader, owners=lambda _meeting: (), readers=with_readable_sheet, about=str),
    back=Correction("recording.change_scans"),
)


def awaiting_tally(by: Membership, plan: Plan) -> QuerySet[Meeting]:
    """The plan's meetings that were prepared here and whose count this person can record, the earliest first."""
    opened = Poll.objects.exclude(state__in=[*BEFORE_OPENING, State.VOID]).values("code")
    meetings = RECORD_TALLY.open_to(by).filter(plan=plan, state__in=NOT_OVER).exclude(poll_code__in=opened)
    if not (rules := rules_of(plan)).written_on_ballot:  # a meeting of written reports alone has no count
        places = AgendaItem.objects.filter(meeting=OuterRef("pk"))
        meetings = meetings.filter(Exists(places.filter(rated_in(rules, "assessment__"))) | ~Exists(places))
    return meetings.select_related("group").order_by("starts_at", "pk")
