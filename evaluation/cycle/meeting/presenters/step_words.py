"""The lines of the chair's script that belong to one step. The screens have no other words for the chair."""

from dataclasses import replace
from typing import cast

from documents.facts import HostScript
from documents.facts.words import words_of
from documents.statements import chair
from documents.statements.own_lines import fill
from documents.statements.script import announcement
from documents.vocabulary import DECISION
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.counted_script import read_out, script_with_count
from evaluation.cycle.meeting.presenters.script import is_accepted_in_hall, script_of
from evaluation.cycle.meeting.queries import (
    agenda_of,
    attendance_of,
    cast_and_issued,
    enough_present,
    host_words,
    is_short,
    poll_of,
)
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.plan.papers.facts import deputy_row, vocabulary_of
from voting.models import Poll
from voting.states import State

# steps that a void round stops at
VOTING = frozenset({steps.SLIPS, steps.OPEN_VOTE, steps.CLOSE_VOTE, steps.COUNT, steps.CERTIFY})
_OPENING = (steps.QUORUM, steps.SCRUTINEERS, steps.BOX)


def sentence(meeting: Meeting, step: RunSheetStep) -> str:
    """Return the chair's words for a step, in Chinese whoever reads them."""
    if step.kind == steps.SIGN_IN and vocabulary_of(meeting.plan) != DECISION:
        # this is asked again at every arrival, so it does without the queries of the script
        own = host_words(meeting.plan.congress_id).get(step.kind, "")
        return fill(own, {"title": meeting.title}) or chair.before_the_meeting(meeting.title)
    if void := void_words(meeting, step):
        return void
    if step.kind == steps.PRIVATE:
        return "\n".join(announcement(script_with_count(meeting, read_out(poll_of(meeting)), [])))
    script, poll = script_of(meeting), poll_of(meeting)
    kinds = _kinds_at(meeting, step, script, poll)
    if steps.QUORUM in kinds and not (enough_present(meeting, attendance_of(meeting)) or is_accepted_in_hall(meeting)):
        return script.at_too_few if script.quorum else ""
    if step.kind == steps.CLOSE and not meeting.practice and (poll is None or poll.state == State.VOID):
        return chair.closing_without_result(script.round)
    script = replace(script, cast=cast_and_issued(poll)[0])
    item = agenda_of(meeting).filter(order=step.order).first() if step.order else None
    speaker = deputy_row(item.assessment) if item else None
    return "\n".join(chair.words_at(cast("chair.StepKind", kind), script, speaker) for kind in kinds)


def _kinds_at(meeting: Meeting, step: RunSheetStep, script: HostScript, poll: Poll | None) -> tuple[str, ...]:
    """Return the parts of the script that are read at this step. Those without a step of their own join another."""
    if script.continues and step.kind == (steps.SLIPS if is_short(meeting) else steps.BOX):
        return tuple(dict.fromkeys((*_OPENING, step.kind)))
    if step.kind == steps.CLOSE_VOTE and poll and not (meeting.practice or poll.printed_paper or poll.key_cards):
        return steps.CLOSE_VOTE, steps.COUNT  # the officers do both at once
    return _OPENING if step.kind == steps.SCRUTINEERS and is_short(meeting) else (step.kind,)


def private_words(meeting: Meeting) -> str:
    """Return how the chair says that the results will be told in private."""
    return chair.words_at("private", script_of(meeting))


def void_words(meeting: Meeting, step: RunSheetStep) -> str:
    """Return what the chair and the wall say where a void round stopped the vote; else nothing."""
    poll = poll_of(meeting) if step.kind in VOTING else None
    if poll is None or poll.state != State.VOID:
        return ""
    return chair.void_round(words_of(vocabulary_of(meeting.plan)))
