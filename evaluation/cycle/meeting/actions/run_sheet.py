"""Actions during a meeting: the steps of the run sheet, the clock, and what is said."""

from collections.abc import Mapping
from datetime import datetime
from types import MappingProxyType

from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_clauses, join_words
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.errors import (
    CannotUndo,
    ClockBusy,
    ClockWrong,
    EmptyRemark,
    ReportsInWriting,
    StepOutOfTurn,
    StepUnknown,
    StepUnmet,
    UnknownPlaceholder,
    VoteUnfinished,
)
from evaluation.cycle.meeting.models import AgendaItem, HostWords, Meeting, Remark, Speech, StepDone
from evaluation.cycle.meeting.queries import agenda_of, attendance_of, open_step, poll_of, speaking_item, steps_for
from evaluation.cycle.meeting.run_sheet.checks import unmet
from evaluation.cycle.meeting.run_sheet.run_offs import is_led_within
from evaluation.cycle.meeting.states import ClockState, MeetingState, RemarkKind
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.meeting.transitions import (
    ADD_REMARK,
    ADD_SPEECH,
    CHANGE_REMARK,
    CHANGE_SPEECH,
    CLOSE,
    DO_STEP,
    PAUSE_CLOCK,
    REMOVE_SPEECH,
    START_CLOCK,
    STOP_CLOCK,
    TURN_WALL,
    UNDO_STEP,
    WORD_HOST,
)
from evaluation.cycle.meeting.wording import WORDING, step_label, unknown_placeholders
from evaluation.cycle.opinion.states import fields_of
from voting.actions.certify_poll import delete_pins
from voting.states import State

# -- The speaking clock: the truth is what is on record (seconds used, and since when it runs), never a browser.


@action(START_CLOCK)
def start_clock(*, agenda_item: AgendaItem, by: Membership) -> Logged[AgendaItem]:
    """Start, or go on after a pause or a stop pressed by mistake. Raises ClockBusy while another one runs."""
    if agenda_item.written:
        raise ReportsInWriting(name=agenda_item.subject.name)
    busy = speaking_item(agenda_item.meeting)
    if busy is not None and busy.pk != agenda_item.pk:
        raise ClockBusy(name=busy.subject.name)
    _check(agenda_item, ClockState.WAITING, ClockState.PAUSED, ClockState.DONE)
    agenda_item.clock, agenda_item.running_since = ClockState.RUNNING, timezone.now()
    agenda_item.save()
    return Logged(agenda_item)


@action(PAUSE_CLOCK)
def pause_clock(*, agenda_item: AgendaItem, by: Membership) -> Logged[AgendaItem]:
    """Pause the clock; what was used stays on record. Raises ClockWrong when it does not run."""
    _check(agenda_item, ClockState.RUNNING)
    return _halt(agenda_item, ClockState.PAUSED)


@action(STOP_CLOCK)
def stop_clock(*, agenda_item: AgendaItem, by: Membership) -> Logged[AgendaItem]:
    """End the speech and put the time used on record, overrun included. Raises ClockWrong when nothing was started."""
    _check(agenda_item, ClockState.RUNNING, ClockState.PAUSED)
    return _halt(agenda_item, ClockState.DONE)


def _check(agenda_item: AgendaItem, *states: ClockState) -> None:
    if agenda_item.clock not in states:
        raise ClockWrong(clock=agenda_item.get_clock_display())


def _halt(agenda_item: AgendaItem, state: ClockState) -> Logged[AgendaItem]:
    if agenda_item.running_since is not None:
        running = (timezone.now() - agenda_item.running_since).total_seconds()
        agenda_item.used_seconds += max(0, round(running))
    agenda_item.clock, agenda_item.running_since = state, None
    agenda_item.save()
    return Logged(agenda_item, {"used": agenda_item.used_seconds})


# -- The run sheet: one step after another, each on record with what was true at that moment.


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
    if unmet(meeting, RunSheetStep(steps.CLOSE)):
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


def _named(meeting: Meeting, key: str) -> RunSheetStep:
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
    now = timezone.now()
    if timezone.localdate(meeting.starts_at) != timezone.localdate(now):
        meeting.starts_at = now
    meeting.state = MeetingState.UNDER_WAY
    meeting.save(update_fields=["starts_at", "state"])


# -- What was asked and said, as the minute-taker types it.


@action(ADD_REMARK)
def add_remark(
    *,
    agenda_item: AgendaItem,
    kind: RemarkKind,
    text: str,
    raised_by: str = "",
    answer: str = "",
    nature: str = "",
    by: Membership,
) -> Logged[Remark]:
    """Write down a question, a comment or a remark of the leadership about one deputy. Raises EmptyRemark."""
    if not text.strip():
        raise EmptyRemark
    remark = Remark.objects.create(
        agenda_item=agenda_item,
        kind=kind,
        text=text.strip(),
        raised_by=raised_by.strip(),
        answer=answer.strip(),
        by=by,
        **fields_of(nature),
    )
    return Logged(remark, about=remark)


@action(CHANGE_REMARK)
def change_remark(
    *,
    remark: Remark,
    text: str,
    answer: str = "",
    nature: str = "",
    raised_by: str | None = None,
    kind: str = "",
    by: Membership,
) -> Logged[Remark]:
    """Correct a line of the minutes, or say what kind of opinion it is. Raises EmptyRemark."""
    if not text.strip():
        raise EmptyRemark
    remark.text, remark.answer = text.strip(), answer.strip()
    for name, value in fields_of(nature).items():
        setattr(remark, name, value)
    remark.raised_by = remark.raised_by if raised_by is None else raised_by.strip()
    remark.kind = kind or remark.kind
    remark.save(update_fields=["text", "answer", "raised_by", "kind", *fields_of(nature)])
    return Logged(remark)


# -- The investigation report, the responses and the leaders' remarks, as the minute-taker types them.


@action(ADD_SPEECH)
def add_speech(*, meeting: Meeting, kind: str, by: Membership, speaker: str = "", text: str = "") -> Logged[Speech]:
    """Sent twice, it is kept once. Raises EmptyRemark."""
    speech, is_new = meeting.speeches.get_or_create(defaults=None, kind=kind, **_words(speaker, text))
    return Logged(speech, {"kind": kind} if is_new else None)


@action(CHANGE_SPEECH)
def change_speech(*, speech: Speech, kind: str, by: Membership, speaker: str = "", text: str = "") -> Logged[None]:
    """Raises EmptyRemark."""
    Speech.objects.filter(pk=speech.pk).update(kind=kind, **_words(speaker, text))
    return Logged(None, {"kind": kind})


@action(REMOVE_SPEECH)
def remove_speech(*, speech: Speech, by: Membership) -> Logged[None]:
    Speech.objects.filter(pk=speech.pk).delete()
    return Logged(None, {"kind": speech.kind})


def _words(speaker: str, text: str) -> dict[str, str]:
    if not (speaker.strip() or text.strip()):
        raise EmptyRemark
    return {"speaker": speaker.strip(), "text": text.strip()}


@action(WORD_HOST)
def word_host(*, congress: Congress, words: Mapping[str, str], by: Membership) -> Logged[None]:
    """Word the host's sentences, by kind of step; an empty one is the default again. Raises UnknownPlaceholder."""
    for kind, text in words.items():
        if wrong := unknown_placeholders(kind, text):
            raise UnknownPlaceholder(step=WORDING[kind].label, places=join_words(wrong))
    before = dict(congress.host_words.values_list("step", "text"))
    changed = {kind: text.strip() for kind, text in words.items() if text.strip() != before.get(kind, "")}
    congress.host_words.filter(step__in=changed).delete()
    HostWords.objects.bulk_create(HostWords(congress=congress, step=kind, text=t) for kind, t in changed.items() if t)
    return Logged(None, {"steps": " ".join(changed)} if changed else None)
