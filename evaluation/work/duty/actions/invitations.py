"""Replying to invitations and deciding leave requests."""

from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.recording import happened_on
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.work.duty.attendance.sums import sum_up
from evaluation.work.duty.errors import RepliedTooLate
from evaluation.work.duty.models import Attendance
from evaluation.work.duty.states import ActivityState, Answer
from evaluation.work.duty.transitions import ANSWER, DECIDE_LEAVE


@action(ANSWER)
def answer_invitation(*, attendance: Attendance, by: Membership, comes: bool, reason: str = "") -> Logged[Attendance]:
    """Accept, or request leave with a reason. Raises AlreadyStarted, ReasonMissing, RepliedTooLate."""
    day = timezone.localdate(attendance.activity.begins_at)
    if happened_on(by) > day:
        raise RepliedTooLate(day=date_format(day))
    if not comes and not reason.strip():
        raise ReasonMissing
    attendance.answer = Answer.COMING if comes else Answer.LEAVE_ASKED
    attendance.leave_reason = "" if comes else clean_text(reason, 200)
    attendance.save(update_fields=["answer", "leave_reason"])
    _recount(attendance)
    return Logged(attendance, None)


@action(DECIDE_LEAVE)
def decide_leave(*, attendance: Attendance, by: Membership, granted: bool) -> Logged[Attendance]:
    attendance.answer = Answer.EXCUSED if granted else Answer.NOT_EXCUSED
    attendance.save(update_fields=["answer"])
    _recount(attendance)
    return Logged(attendance, None)


def _recount(attendance: Attendance) -> None:
    """Leave that is entered after the activity changes the year's totals."""
    if attendance.activity.state == ActivityState.HELD:
        sum_up(attendance.activity, [attendance.mandate_id])
