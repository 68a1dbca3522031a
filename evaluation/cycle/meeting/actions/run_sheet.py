"""The run sheet: one step after another, each on record with what was true at that moment."""

from collections.abc import Mapping
from datetime import datetime
from types import MappingProxyType

from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.clock import stop_clock
from evaluation.cycle.meeting.errors import CannotUndo, StepOutOfTurn, StepUnknown, StepUnmet, VoteUnfinished
from evaluation.cycle.meeting.models import Meeting, StepDone
from evaluation.cycle.meeting.queries import agenda_of, attendance_of, open_step, poll_of, speaking_item, steps_for
from evaluation.cycle.meeting.run_sheet.checks import unmet
from evaluation.cycle.meeting.run_sheet.run_offs import is_led_within
from evaluation.cycle.meeting.signals import about_to_begin
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.steps import Step
from evaluation.cycle.meeting.transitions import CLOSE, DO_STEP, TURN_WALL, UNDO_STEP
from evaluation.cycle.meeting.wording import step_label
from voting.actions.certify_poll import delete_pins
from voting.states import State

Fact = str | int


@action(DO_STEP)
def do_step(
    *, meeting: Meeting, step: str, by: Membership, skipped: str = "", facts: Mapping[str, Fact] = MappingProxyType({})
) -> Logged[StepDone]:
    """Complete the step that is open; the last one closes the meeting.

    skipped   the reason why a deputy did not speak, or the leadership made no remarks
    Raises StepUnknown, StepOutOfTurn (also when somebody else was quicker), StepUnmet.
    """
    due, known = _named(meeting, step), open_step(meeting)
    if known is None or due.key != known.key:
        raise StepOutOfTurn(open=step_label(known) if known else "—")
    if due.kind == steps.CLOSE and not meeting.practice:
        close_meeting(meeting=meeting, by=by)
        return Logged(meeting.steps_done.get(step=steps.CLOSE, undone_at=None), facts=None)
    if not (skipped and due.can_be_skipped) and (missing := unmet(meeting, due)):
        raise StepUnmet(unmet=join_clauses(missing))
    speaking = speaking_item(meeting) if due.kind == steps.REPORT else None
    if speaking is not None:  # going on to the next deputy stops a clock that was forgotten
        stop_clock(agenda_item=speaking, by=by)
    if due.kind == steps.REPORT:
        assessment = agenda_of(meeting).get(order=due.order).assessment
        facts = {**facts, "delivery": assessment.delivery, "delivery_reason": assessment.delivery_reason}
    if due.kind == steps.SIGN_IN:
        facts = {**facts, "planned_for": meeting.starts_at.isoformat()}
        _begin(meeting)
    done = _record_step(meeting, due.key, by, {**facts, **({"skipped": skipped} if skipped else {})})
    if due.kind in {steps.ANNOUNCE, steps.PRIVATE} and is_led_within(meeting):  # the first vote's sheet goes on
        close_meeting(meeting=meeting, by=by)
    return Logged(done, {"step": due.key})


@action(UNDO_STEP)
def undo_step(*, meeting: Meeting, step: str, by: Membership) -> Logged[StepDone]:
    """Take back the last step where that is honest; both stay on record. Raises CannotUndo, StepUnknown."""
    named = _named(meeting, step)
    last = meeting.steps_done.filter(undone_at=None).last()
    if last is None or last.step != step or not named.can_be_undone:
        raise CannotUndo
    last.undone_at, last.undone_by = timezone.now(), by
    last.save(update_fields=["undone_at", "undone_by"])
    if named.kind == steps.SIGN_IN:
        meeting.starts_at = datetime.fromisoformat(last.facts["planned_for"])
        meeting.state = MeetingState.READY
        meeting.save(update_fields=["starts_at", "state"])
    return Logged(last, {"step": step})


@action(CLOSE)
def close_meeting(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """Close the meeting. Raises VoteUnfinished (neither certified nor void)."""
    if unmet(meeting, Step(steps.CLOSE)):
        raise VoteUnfinished
    _record_step(meeting, steps.CLOSE, by, {})
    if (poll := poll_of(meeting)) and poll.state in {State.ANNOUNCED, State.PRIVATE}:
        delete_pins(poll)  # a tie has kept them
    return Logged(meeting)


@action(TURN_WALL)
def turn_wall(*, meeting: Meeting, page: int, by: Membership) -> Logged[Meeting]:
    """Show this page of the results on the wall. The first one begins the announcement."""
    meeting.wall_page = page
    meeting.save(update_fields=["wall_page"])
    return Logged(meeting, facts=None)


def _named(meeting: Meeting, key: str) -> Step:
    step = next((step for step in steps_for(meeting) if step.key == key), None)
    if step is None:
        raise StepUnknown
    return step


def _record_step(meeting: Meeting, key: str, by: Membership, facts: Mapping[str, Fact]) -> StepDone:
    figures = attendance_of(meeting)
    facts = {"due": figures.due, "present": figures.present, **facts}
    return StepDone.objects.create(meeting=meeting, step=key, by=by, facts=facts)


def _begin(meeting: Meeting) -> None:
    """Papers are dated by the day on which the meeting was held, also where it was planned for another."""
    about_to_begin.send(Meeting, meeting=meeting)
    now = timezone.now()
    if timezone.localdate(meeting.starts_at) != timezone.localdate(now):
        meeting.starts_at = now
    meeting.state = MeetingState.UNDER_WAY
    meeting.save(update_fields=["starts_at", "state"])
