"""The owner may dispute a recording once, and the office answers. The office may change its scans."""

from django.db.models import Q

from evaluation.administration.recording.errors import AlreadyDisputed, NotAnswered, NothingToAnswer, Withdrawn
from evaluation.administration.recording.queries import office, owner, recordings
from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import REPEAT, Correction, Undo

DISPUTE = Transition(
    "recording.dispute_recording",
    rows=recordings,
    who=owner,
    needs=[Condition(Q(disputed_at=None), AlreadyDisputed)],
    back=Undo("recording.withdraw_dispute"),
)
ANSWER = Transition(
    "recording.answer_dispute",
    rows=recordings,
    who=office,
    needs=[Condition(Q(disputed_at__isnull=False, answered_at=None), NothingToAnswer)],
    back=Undo("recording.take_back_answer"),
)
CHANGE_SCANS = Transition(
    "recording.change_scans",
    rows=recordings,
    who=office,
    needs=[Condition(Q(withdrawn_at=None), Withdrawn)],
    back=REPEAT,
)
WITHDRAW_DISPUTE = Transition(
    "recording.withdraw_dispute",
    rows=recordings,
    who=owner,
    needs=ANSWER.needs,
    back=Correction("recording.dispute_recording"),
)
TAKE_BACK_ANSWER = Transition(
    "recording.take_back_answer",
    rows=recordings,
    who=office,
    needs=[Condition(Q(answered_at__isnull=False), NotAnswered)],
    back=Correction("recording.answer_dispute"),
)
