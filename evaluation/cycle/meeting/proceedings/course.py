"""What happened at a meeting, from its run sheet and its list: the minutes say this and no more."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, cast

from django.utils import timezone

from documents.facts import DeputyRow
from documents.facts.minutes import ReasonRow
from documents.statements.count import day_words
from documents.statements.speeches import ADDRESSES, Address, SpeechRow
from documents.vocabulary import DECISION, reword
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.models import AgendaItem, Attendee, Meeting, StepDone, line_of
from evaluation.cycle.meeting.proceedings.paper_facts import with_post
from evaluation.cycle.meeting.proceedings.spelling import respelling
from evaluation.cycle.meeting.queries import (
    agenda_items,
    done_steps,
    is_absent,
    is_short,
    left_out_of,
    rules_of,
)
from evaluation.cycle.meeting.recorded import AS_RECORDED
from evaluation.cycle.meeting.states import ClockState, Presence
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.papers.facts import deputy_row, vocabulary_of
from evaluation.cycle.plan.states import Delivery, Participation

DID_NOT_COME = "未到会"


class Turns(NamedTuple):
    """How each deputy's turn went. `gone` left the agenda before it; `skipped` are the questions that were left out."""

    spoke: list[DeputyRow]
    written: list[ReasonRow]
    silent: list[ReasonRow]
    listed: list[str]
    skipped: list[ReasonRow]
    gone: list[Assessment]
    excused: list[Attendee]


@once_per_page
def turns_at(meeting: Meeting) -> Turns:
    return _turns(meeting, done_steps(meeting), respelling(meeting))


@once_per_page
def _excused(meeting: Meeting) -> list[Attendee]:
    return list(meeting.attendees.filter(presence=Presence.LEAVE))


def _turns(
    meeting: Meeting, done: Mapping[str, StepDone], respell: Callable[[str], str], only: Assessment | None = None
) -> Turns:
    excused = _excused(meeting)
    never_came = [person for person in excused if person.signed_in_at is None]
    spoke, written, silent, listed, skipped, gone = [], [], [], [], [], []
    agenda = AgendaItem.with_left.filter(meeting=meeting)
    agenda = agenda.filter(assessment=only) if only else agenda
    for item in agenda.select_related("assessment__mandate__deputy", "assessment__group"):
        name, turn = item.subject.name, done.get(RunSheetStep(steps.REPORT, item.order).key)
        if item.left_at and not (turn and turn.at <= item.left_at):
            gone.append(item.assessment)
            continue
        facts = turn.facts if turn else vars(item.assessment)
        missed = "" if steps.QUORUM in done else _missed(item, turn)  # that step is of the full run sheet
        if reason := _skipped(turn) or _away(item, facts, line_of(item.assessment, never_came)) or missed:
            silent.append(ReasonRow(name=name, reason=respell(reason)))
        elif facts.get("delivery") == Delivery.WRITTEN:
            written.append(ReasonRow(name=name, reason=respell(facts["delivery_reason"])))
        elif turn or item.clock != ClockState.WAITING:
            spoke.append(deputy_row(item.assessment))
        else:
            listed.append(name)
        if reason := _skipped(done.get(RunSheetStep(steps.QUESTIONS, item.order).key)):
            skipped.append(
                ReasonRow(
                    name=reword("向{name}代表提问", meeting.plan.subjects).format(name=name), reason=respell(reason)
                )
            )
    return Turns(spoke, written, silent, listed, skipped, gone, excused)


def proceedings(meeting: Meeting) -> dict[str, Any]:
    """The fields of the minutes that say who reported and how, who was excused, and what was skipped."""
    done, respell = done_steps(meeting), respelling(meeting)
    spoke, written, silent, listed, skipped, gone, excused = _turns(meeting, done, respell)
    speeches = list(speeches_at(meeting))
    for kind, name in ADDRESSES.items():
        is_minuted = any(row.kind == kind for row in speeches)
        if (reason := _skipped(done.get(kind))) and not is_minuted:
            skipped.append(ReasonRow(name=name, reason=respell(reason)))
        elif kind in done and kind != steps.LEADERSHIP and not is_minuted:
            speeches.append(SpeechRow(kind))
    if reason := _skipped(done.get(steps.QUESTIONS)):
        skipped.append(ReasonRow(name="评议和提问", reason=respell(reason)))
    deferred = [about for about in gone if about.participation == Participation.DEFERRED]
    return {
        "reporting": tuple(spoke),
        "written": tuple(written),
        "silent": tuple(silent),
        "listed": tuple(listed),
        "left_out": tuple(
            ReasonRow(name=about.subject.name, reason=respell(about.participation_reason.removeprefix(AS_RECORDED)))
            for about in dict.fromkeys((*left_out_of(meeting), *deferred))
        ),
        "skipped": tuple(skipped),
        "excused": tuple(ReasonRow(name=person.name, reason=_leave(person)) for person in excused),
        "speeches": tuple(speeches),
        "leader_comments": _has_comment(meeting),
        "had_discussion": _had_discussion(meeting, done),
        "leader_spoke": steps.LEADERSHIP in done and not _skipped(done[steps.LEADERSHIP]),
        "opened": (steps.SIGN_IN if is_short(meeting) else steps.QUORUM) in done,
        "closed": steps.CLOSE in done,
    }


def has_leaders_turn(meeting: Meeting) -> bool:
    rules = rules_of(meeting)
    return rules.leadership_remarks or steps.LEADERSHIP in rules.sequence


def _has_comment(meeting: Meeting) -> bool:
    return has_leaders_turn(meeting) and vocabulary_of(meeting.plan) != DECISION


def speeches_at(meeting: Meeting) -> Iterator[SpeechRow]:
    """Yield what was said to the whole hall. A leader's words without a speaker are the commenting leader's demands.

    Those may have been typed beforehand, so they are left out if that step was skipped.
    """
    respell = respelling(meeting)
    for speech in meeting.speeches.all():
        row = SpeechRow(cast("Address", speech.kind), respell(speech.speaker), respell(speech.text))
        if speech.kind != steps.LEADERSHIP:
            yield row
        elif speech.speaker:
            yield row._replace(speaker=with_post(meeting, row.speaker), is_comment=_has_comment(meeting))
        elif not _skipped(done_steps(meeting).get(steps.LEADERSHIP)):
            leader = with_post(meeting, respell(meeting.commenting_leader))
            yield row._replace(speaker=leader, is_comment=_has_comment(meeting), is_demand=bool(leader))


def leaders_words_at(meetings: Sequence[Meeting]) -> tuple[SpeechRow, ...]:
    """Return what leaders said, for a paper about all these meetings. Words that were not said at each name theirs."""
    said_at: dict[SpeechRow, list[Meeting]] = defaultdict(list)
    for meeting in filter(has_leaders_turn, meetings):
        for speech in speeches_at(meeting):
            if speech.kind == steps.LEADERSHIP and speech.text:
                said_at[speech].append(meeting)
    name_of = _telling_apart(meetings)
    return tuple(
        speech if {*there} == {*meetings} else speech._replace(meetings="、".join(map(name_of, there)))
        for speech, there in said_at.items()
    )


def _telling_apart(meetings: Sequence[Meeting]) -> Callable[[Meeting], str]:
    """Return the shortest way of naming a meeting in which no two of these have the same name."""
    if len({meeting.group_id for meeting in meetings} - {None}) == len(meetings):
        return lambda meeting: f"{meeting.group.name if meeting.group else ''}会议"
    if len({meeting.title for meeting in meetings}) == len(meetings):
        return lambda meeting: meeting.title
    return lambda meeting: f"{day_words(timezone.localdate(meeting.starts_at))}{meeting.place}的会议"


def _had_discussion(meeting: Meeting, done: Mapping[str, StepDone]) -> bool:
    """Return whether questions and comments were taken. A stored meeting can have such a step for each deputy."""
    if meeting.adds_to_id or steps.QUESTIONS not in rules_of(meeting).sequence:
        return False
    return any(not _skipped(turn) for key, turn in done.items() if key.partition(":")[0] == steps.QUESTIONS)


def silent_at(meeting: Meeting, only: Assessment | None = None) -> set[str]:
    """The names of those on the agenda who neither spoke nor report in writing.

    `only`: the one who is asked about, so that a letter to each deputy does not read the whole agenda.
    """
    turns = _turns(meeting, done_steps(meeting), str, only) if only else turns_at(meeting)
    silent = {row.name for row in turns.silent}
    return silent - {item.subject.name for item in agenda_items(meeting) if item.written} if silent else silent


def _missed(item: AgendaItem, turn: StepDone | None) -> str:
    """The short run sheet asks about everybody who is not checked in, so its list is the record of who came."""
    passed = turn and turn.facts.get("delivery") != Delivery.WRITTEN and item.clock == ClockState.WAITING
    if not (passed and is_short(item.meeting) and is_absent(item)):
        return ""
    line = line_of(item.assessment, item.meeting.attendees.all())
    return DID_NOT_COME if line and line.signed_in_at is None else ""


def _skipped(step: StepDone | None) -> str:
    return str(step.facts.get("skipped", "")) if step else ""


def _away(item: AgendaItem, facts: dict[str, Any], person: Attendee | None) -> str:
    """A deputy who was excused and never came did not speak, even if the step was clicked through."""
    oral = facts.get("delivery") != Delivery.WRITTEN
    return f"请假：{person.leave_reason}" if person and oral and item.clock == ClockState.WAITING else ""


def _leave(person: Attendee) -> str:
    """Only voters count towards 应到 and 请假, so anybody else is marked as what they are."""
    reason = f"签到后离会：{person.leave_reason}" if person.signed_in_at else person.leave_reason
    part = (
        reword("述职代表", person.meeting.plan.subjects)
        if person.reports
        else "工作人员"
        if person.staff
        else "列席人员"
    )
    return reason if person.votes else f"{part}，{reason}"
