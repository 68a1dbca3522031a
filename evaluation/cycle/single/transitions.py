"""Who may delete, withdraw or restore a meeting, single or of a year: whoever leads it and is not rated at it."""

from functools import partial

from django.db.models import Exists, Model, OuterRef, Q

from evaluation.base.core.audit import log_event
from evaluation.base.core.transitions import Condition, Facts
from evaluation.base.core.undoing.way_back import Correction
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.models import KeptCopy, Paper
from evaluation.cycle.meeting.models import AgendaItem, Decision, Meeting, RecordedTally, StepDone
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.steps import CLOSE
from evaluation.cycle.meeting.transitions import (
    NOT_CANCELLED,
    OPEN_YEAR,
    REAL,
    AtMeeting,
    evaluated,
    helper,
    leader,
    leading,
    meetings,
)
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.states import PlanState, Process
from evaluation.cycle.result.models import Result, Withdrawal, Withdrawn
from evaluation.cycle.result.states import ResultState
from evaluation.cycle.single.errors import CountStands, MeetingIsOnRecord, NothingToWithdraw
from voting.models import Poll
from voting.states import BEFORE_OPENING, State

PREPARING, READY, UNDER_WAY, CLOSED, CANCELLED = MeetingState
IS_SINGLE = Q(plan__process=Process.MEETING, adds_to=None)  # its plan is there for it alone


def _here_or_added(holds: Q) -> Q:
    """True of the meeting, or of a further hall or run-off of it."""
    return Q(Exists(Meeting.objects.filter(Q(pk=OuterRef("pk")) | Q(adds_to=OuterRef("pk")), holds)))


_poll = Poll.objects.filter(code=OuterRef("poll_code"))
_tallies = RecordedTally.objects.filter(meeting=OuterRef("pk"))
_withdrawals = Withdrawal.objects.filter(meeting=OuterRef("pk"))
_has_left = Q(letter__isnull=False) | Q(uploaded=True)
_tally_stands = Q(Exists(_tallies.filter(correction=None, withdrawn_because="")), poll_code="")
_ballots_stand = Q(Exists(_poll.exclude(state__in=[*BEFORE_OPENING, State.VOID])))
_on_record = _here_or_added(
    Q(Exists(_poll.filter(Q(events__action="open_poll") | Q(previous__isnull=False))))
    | Q(Exists(_tallies))
    | Q(Exists(_withdrawals))
    | Q(Exists(Decision.objects.filter(meeting=OuterRef("pk"))))
    | Q(Exists(Paper.objects.filter(_has_left, meeting_code=OuterRef("code"))))
    | (IS_SINGLE & Q(Exists(KeptCopy.objects.filter(plan=OuterRef("plan"), is_sent=True, final_step=""))))
    | (IS_SINGLE & Q(Exists(Paper.objects.filter(_has_left, plan=OuterRef("plan")))))
)
_on_agenda = AgendaItem.objects.filter(meeting=OuterRef(OuterRef("pk"))).values("assessment")
_void_polls = Poll.objects.filter(state=State.VOID).values("code")
_void_results = Result.objects.filter(poll_code__in=_void_polls, assessment__in=_on_agenda)
_open_or_called_off = Condition(OPEN_YEAR.holds | (IS_SINGLE & Q(plan__state=PlanState.CANCELLED)), NotUnderWay)

taking_back = partial(leading, not_now=NothingToWithdraw)


class Deleting(AtMeeting):
    def log(self, by: Membership, about: Model, facts: Facts) -> None:
        """The meeting is gone: this is about its plan or its congress."""
        log_event(by, self.name, about, **facts)


DELETE = Deleting(
    "meeting.delete_meeting",
    rows=meetings,
    who=leader,
    never=evaluated,
    needs=[REAL, _open_or_called_off, Condition(~_on_record, MeetingIsOnRecord)],
    locks=["plan"],
    back=Correction("meeting.create_meeting"),
)
WITHDRAW = taking_back(
    "meeting.withdraw_meeting",
    within=set(MeetingState) - {CANCELLED},
    needs=[
        REAL,
        NOT_CANCELLED,
        Condition(_on_record | ~OPEN_YEAR.holds | Q(state=CLOSED), NothingToWithdraw),
        Condition(~_here_or_added(_ballots_stand), CountStands),
    ],
    locks=["plan"],
    back=Correction("meeting.create_meeting"),
)
RESTORE = taking_back(
    "meeting.restore_meeting",
    within={CANCELLED},
    needs=[
        _open_or_called_off,
        Condition(~Q(Exists(_withdrawals.filter(what=Withdrawn.MEETING))), NothingToWithdraw),
        Condition(Q(adds_to=None) | ~Q(adds_to__state=CANCELLED), NothingToWithdraw),
    ],
    locks=["plan"],
    back=Correction("meeting.cancel_meeting"),
)
RESUME = taking_back(
    "meeting.resume_meeting",
    within={CLOSED},
    to=UNDER_WAY,
    needs=[
        REAL,
        OPEN_YEAR,
        Condition(
            Q(Exists(StepDone.objects.filter(meeting=OuterRef("pk"), step=CLOSE, undone_at=None))), NothingToWithdraw
        ),
        Condition(~_tally_stands, NothingToWithdraw),
    ],
    back=Correction("meeting.close_meeting"),
)
WITHDRAW_TALLY = taking_back(
    "result.withdraw_tally",
    within={CLOSED},
    needs=[REAL, OPEN_YEAR, Condition(_tally_stands, NothingToWithdraw)],
    locks=["plan"],
    back=Correction("result.record_tally"),
)
_announced = Result.objects.filter(tally__meeting=OuterRef("pk"), state=ResultState.ANNOUNCED)
WITHDRAW_ANNOUNCEMENT = taking_back(
    "result.withdraw_announcement",
    within={CLOSED},
    needs=[REAL, NOT_CANCELLED, Condition(Q(Exists(_announced)), NothingToWithdraw)],
    back=Correction("result.announce_results"),
)
# it follows at once when two officers void a count; earlier releases left the results standing
_adds_void_count = Q(adds_to__isnull=False, poll_code__in=_void_polls) & Q(
    Exists(Result.objects.filter(assessment__in=_on_agenda, counts_used__contains=OuterRef("poll_code")))
)
WITHDRAW_VOID_COUNT = taking_back(
    "result.withdraw_void_count",
    who=helper,
    needs=[REAL, NOT_CANCELLED, Condition(Q(Exists(_void_results)) | _adds_void_count, NothingToWithdraw)],
    locks=["plan"],
    back=Correction("meeting.call_vote"),
)
