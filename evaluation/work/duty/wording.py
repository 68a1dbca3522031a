"""Status labels and their CSS classes: done, now, late or later."""

from typing import TYPE_CHECKING

from django.utils.translation import gettext_lazy as _

from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.states import Answer, Presence, RecordState

if TYPE_CHECKING:
    from evaluation.work.duty.models import Attendance

MARKS: dict[str, str] = {
    RecordState.VERIFIED: "done",
    RecordState.CLAIMED: "now",
    RecordState.CHECKED: "now",
    RecordState.DISPUTED: "now",
    RecordState.NOT_COUNTED: "later",
    RecordState.WITHDRAWN: "later",
}
# History labels, keyed by the state after the decision.
STEPS = {
    RecordState.CHECKED: _("Passed first check"),
    RecordState.VERIFIED: _("Passed second check"),
    RecordState.NOT_COUNTED: RecordState.NOT_COUNTED.label,
    RecordState.DISPUTED: _("Deputy objected"),
    RecordState.WITHDRAWN: RecordState.WITHDRAWN.label,
}


def state_of(one: Attendance) -> tuple[str, object]:
    """Return (CSS class, label) for the deputy's presence or, until that is recorded, their reply."""
    if one.presence == Presence.ABSENT:
        return ("later", DutyKind.LEAVE.label) if one.answer == Answer.EXCUSED else ("late", DutyKind.ABSENT.label)
    if one.presence:
        return "done" if one.presence == Presence.PRESENT else "now", Presence(one.presence).label
    marks = {Answer.COMING: "done", Answer.LEAVE_ASKED: "now"}
    return marks.get(Answer(one.answer), "later"), Answer(one.answer).label
