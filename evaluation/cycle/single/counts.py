"""Actions that withdraw a meeting's count: a recorded tally, or a certified poll that two officers have voided."""

from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Logged, action, allowed
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.count.joint import joint_count
from evaluation.cycle.meeting.count.shortfalls import let_decisions_lapse
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import attendance_of, poll_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.grading.from_count import CORRECTED, notify_deputy
from evaluation.cycle.result.grading.joint import from_joint_count
from evaluation.cycle.result.grading.withdrawing import Line, standing_results, withdraw_results
from evaluation.cycle.result.models import Withdrawal, Withdrawn
from evaluation.cycle.result.states import ResultState
from evaluation.cycle.result.taking_back import untell
from evaluation.cycle.result.tally.transitions import FILE_SIGNED_TALLY
from evaluation.cycle.result.tally.typing_mistakes import was_given_out
from evaluation.cycle.single.errors import BuiltUpon
from evaluation.cycle.single.transitions import WITHDRAW_ANNOUNCEMENT, WITHDRAW_TALLY, WITHDRAW_VOID_COUNT
from voting.models import Poll
from voting.states import State


@action(WITHDRAW_TALLY)
def withdraw_tally(*, meeting: Meeting, reason: str, by: Membership) -> Logged[Meeting]:
    """Withdraw the recorded tally, so that the meeting awaits its count again. Raises ReasonMissing, BuiltUpon.

    The entry is kept, and the next entry is stored as its correction, with this reason.
    """
    why = given_reason(reason)
    check_not_rated_again(meeting)
    set_tally_aside(meeting, why)
    done = set(meeting.steps_done.filter(undone_at=None).values_list("step", flat=True))
    if steps.CLOSE not in done:
        has_voters = attendance_of(meeting).due
        meeting.state = MeetingState.UNDER_WAY if done else MeetingState.READY if has_voters else MeetingState.PREPARING
        meeting.save(update_fields=["state"])
    Withdrawal.objects.create(
        meeting=meeting, what=Withdrawn.TALLY, reason=why, lines=without_count(meeting, by), by=by
    )
    return Logged(meeting, {"reason": why})


def check_not_rated_again(meeting: Meeting) -> None:
    further = Assessment.objects.filter(repeats__in=meeting.deputies.values("assessment"))
    if further.exclude(plan__state=PlanState.CANCELLED).exists():
        raise BuiltUpon


def set_tally_aside(meeting: Meeting, reason: str) -> None:
    if entry := meeting.tallies.filter(correction=None, withdrawn_because="").first():
        entry.given_out = was_given_out(entry)
        entry.withdrawn_because = reason
        entry.save(update_fields=["withdrawn_because", "given_out"])
    withdraw_recordings(recordings_of(meeting).filter(action=FILE_SIGNED_TALLY.name))


def without_count(meeting: Meeting, by: Membership) -> list[Line]:
    """Update the results after a meeting's count was withdrawn, and return the text of any that were removed.

    If only a run-off or a further hall was withdrawn, the results are recomputed from the remaining counts.
    """
    let_decisions_lapse(meeting)
    first = Meeting.objects.select_related("plan").get(pk=meeting.adds_to_id or meeting.pk)
    before = {result.pk: result for result in standing_results(first)}
    if first == meeting or not before or joint_count(first) is None:
        return withdraw_results(before.values(), by)
    for result, _is_new in from_joint_count(first, by):
        if result.notified_at and result.pk in before and result.standing_json != before[result.pk].standing_json:
            link = reverse("result", args=[result.assessment.code])
            notify_deputy(result.assessment, f"result.corrected:{timezone.now().timestamp()}", CORRECTED, link)
            result.notified_entered_at, result.publication = timezone.now(), None
            result.save(update_fields=["notified_entered_at", "publication"])
    return []


@action(WITHDRAW_ANNOUNCEMENT)
def withdraw_announcement(*, meeting: Meeting, reason: str, by: Membership) -> Logged[Meeting]:  # noqa: ARG001 - for `@action`
    """Undo the announcement of a recorded tally's results. A result that the deputy has responded to stays told."""
    why = given_reason(reason)
    for result in standing_results(meeting).filter(state=ResultState.ANNOUNCED):
        untell(result)
    meeting.tallies.filter(correction=None).update(notified_on=None, announced_at_meeting=False)
    return Logged(meeting, {"reason": why})


@action(WITHDRAW_VOID_COUNT)
def withdraw_void_count(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """Withdraw the results of a poll that two officers have voided, with the reason that they gave."""
    poll = poll_of(meeting)
    while poll is not None and poll.state != State.VOID:
        poll = poll.previous
    voiding = poll.events.filter(action="void_poll").last() if poll else None
    why = str(voiding.facts.get("reason", "")) if voiding else ""
    Withdrawal.objects.create(
        meeting=meeting, what=Withdrawn.COUNT, reason=why, lines=without_count(meeting, by), by=by
    )
    return Logged(meeting, {"poll": poll.code if poll else ""})


def count_voided(request: HttpRequest, poll: Poll) -> str:
    """Withdraw the results when `voting` reports a voided poll, if the user may do so.

    Return the URL of the meeting's page if the meeting is closed and so has no run sheet to return to, or else "".
    """
    meeting, by = Meeting.objects.filter(poll_code=poll.code).first(), getattr(request, "membership", None)
    if meeting is None or by is None:
        return ""
    if allowed(by, WITHDRAW_VOID_COUNT, meeting):
        withdraw_void_count(meeting=meeting, by=by)
    return reverse("meeting", args=[meeting.code]) if meeting.state == MeetingState.CLOSED else ""
