"""Who may record a tally and correct it: whoever leads the meeting and is not rated at it."""

from django.db.models import Q, QuerySet

from evaluation.core.recording import Recordable
from evaluation.core.way_back import REPEAT, Correction
from evaluation.meeting.models import Meeting
from evaluation.meeting.states import NOT_OVER, MeetingState
from evaluation.meeting.transitions import IN_TURN, NOT_CANCELLED, OPEN_YEAR, REAL, evaluated, leader, leading_for_real
from evaluation.roster.models import Membership
from evaluation.roster.states import Role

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
