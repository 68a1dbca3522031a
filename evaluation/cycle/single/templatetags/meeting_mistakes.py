"""What was withdrawn of a meeting, and the ways back that it offers."""

from typing import Any

from django import template

from evaluation.base.core.hooks import REVERSALS
from evaluation.base.core.transitions import allowed_among
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.transitions import DO_STEP
from evaluation.cycle.plan.states import IN_FORCE
from evaluation.cycle.result.grading.withdrawing import readable_lines
from evaluation.cycle.single import transitions
from voting.states import SIGNED

register = template.Library()
IN_ORDER = (
    transitions.WITHDRAW_VOID_COUNT,
    transitions.RESTORE,
    transitions.RESUME,
    transitions.WITHDRAW_ANNOUNCEMENT,
    transitions.WITHDRAW_TALLY,
    transitions.WITHDRAW,
    transitions.DELETE,
)


@register.inclusion_tag("single/mistakes.html", takes_context=True)
def meeting_mistakes(context: template.Context, meeting: Meeting) -> dict[str, Any]:
    by = context["request"].membership
    if meeting.practice:
        return {}
    offered = [transition.name for transition in allowed_among(by, IN_ORDER, meeting)]
    reversals = [REVERSALS[name] for name in offered]
    # of a meeting that can be deleted nothing was withdrawn
    withdrawals = () if transitions.DELETE.name in offered else meeting.withdrawals.select_related("by__user")
    has_begun = meeting.state in {MeetingState.UNDER_WAY, MeetingState.CLOSED}
    poll = poll_of(meeting) if has_begun and meeting.plan.state in IN_FORCE else None
    return {
        "withdrawals": [(row, readable_lines(row, by)) for row in withdrawals],
        "links": [(reversal.url(meeting), reversal.button) for reversal in reversals],
        "signed": poll if poll and poll.state in SIGNED and DO_STEP.may(by, meeting) else None,
    }
