"""Replying to invitations and deciding leave requests."""

from evaluation.core.errors import ReasonMissing
from evaluation.core.texts import clean_text
from evaluation.core.transitions import Logged, action
from evaluation.duty.models import Attendance
from evaluation.duty.states import Answer
from evaluation.duty.transitions import ANSWER, DECIDE_LEAVE
from evaluation.roster.models import Membership


@action(ANSWER)
def answer_invitation(*, attendance: Attendance, by: Membership, comes: bool, reason: str = "") -> Logged[Attendance]:
    """Accept an invitation, or request leave with a reason. Raises AlreadyStarted, ReasonMissing."""
    if not comes and not reason.strip():
        raise ReasonMissing
    attendance.answer = Answer.COMING if comes else Answer.LEAVE_ASKED
    attendance.leave_reason = "" if comes else clean_text(reason, 200)
    attendance.save(update_fields=["answer", "leave_reason"])
    return Logged(attendance, None)


@action(DECIDE_LEAVE)
def decide_leave(*, attendance: Attendance, by: Membership, granted: bool) -> Logged[Attendance]:
    attendance.answer = Answer.EXCUSED if granted else Answer.NOT_EXCUSED
    attendance.save(update_fields=["answer"])
    return Logged(attendance, None)
