"""What is sent before a meeting, and its minutes: 邀请函, 参会回执, 请假条, 会议记录, 会议纪要."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import Any

from documents.facts import Invitation, LeaveRequest, MeetingRecord, MeetingSummary, ReplySlip, SpokenRow
from documents.facts.grid import NO_GRID, Grid, GridRow
from documents.finals import lines_of_draft
from documents.names import bare_key
from documents.papers import render
from documents.speaking import in_chinese
from documents.spelling import comparable
from documents.statements.speeches import comment_on, paragraphs_of
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.count.boxes import joint_boxes
from evaluation.cycle.meeting.count.corrections import run_offs_held, with_meetings_aftermath
from evaluation.cycle.meeting.count.paper_tables import OTHERS, criteria_votes, results_grid
from evaluation.cycle.meeting.count.recorded_words import last_day_told, signers_words, way_words
from evaluation.cycle.meeting.count.scores_behind import votes_needed
from evaluation.cycle.meeting.count.standings import NO_FIGURE
from evaluation.cycle.meeting.models import Meeting, Remark
from evaluation.cycle.meeting.papers.recorded_minutes import as_recorded
from evaluation.cycle.meeting.papers.script import outcome_rows
from evaluation.cycle.meeting.presenters.counted_script import read_out
from evaluation.cycle.meeting.presenters.officers import officers_of
from evaluation.cycle.meeting.presenters.outcome import Outcome, outcomes_of
from evaluation.cycle.meeting.proceedings.course import proceedings
from evaluation.cycle.meeting.proceedings.paper_facts import clock_words, guests_words, where, with_post
from evaluation.cycle.meeting.proceedings.spelling import correction_note, corrections_of, respelling
from evaluation.cycle.meeting.queries import (
    agenda_of,
    count_unrated,
    done_steps,
    people_listed,
    poll_of,
    remarks_at,
    rules_of,
    typists_of,
    voters_by_presence,
)
from evaluation.cycle.meeting.recorded import OFFICES, tally_of
from evaluation.cycle.meeting.run_sheet.run_offs import continues_meeting
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.parties import voters_of
from evaluation.cycle.plan.wording import how_decided


def _invitation(meeting: Meeting) -> dict[str, Any]:
    return where(meeting, calling=True) | {"made_on": None, "time": clock_words(meeting)}


def to_be_invited(meeting: Meeting) -> tuple[str, ...]:
    """The voters by name; where they hold office, and so get a notice, those who attend without a vote."""
    voters = voters_of(meeting.plan.congress, rules_of(meeting), meeting.voter_group)
    people = sorted(people_listed(meeting), key=lambda person: (person.order, person.pk))
    asked = (person for person in people if person.votes != voters.hold_office and not (person.staff or person.reports))
    return tuple(person.name for person in asked if not person.is_numbered)


def invitation(meeting: Meeting) -> Invitation:
    """邀请函."""
    rules = rules_of(meeting)
    return Invitation(
        **_invitation(meeting),
        invited=to_be_invited(meeting),
        deputy_count=agenda_of(meeting).count(),
        unrated=count_unrated(meeting),
        retention_years=rules.retention["notice"],
    )


def reply_slip(meeting: Meeting) -> ReplySlip:
    """参会回执."""
    return ReplySlip(**_invitation(meeting))


def leave_request(meeting: Meeting) -> LeaveRequest:
    """请假条."""
    return LeaveRequest(**_invitation(meeting))


def _minutes(meeting: Meeting) -> dict[str, Any]:
    """What both kinds of minutes tell, from the list of people, the remarks and the signed count."""
    present, on_leave, absent = voters_by_presence(meeting)
    issued, returned, valid, invalid = read_out(poll_of(meeting))
    remarks, respell, joint = remarks_at(meeting), respelling(meeting), joint_boxes(meeting)
    course = proceedings(meeting)
    minutes = (
        where(meeting)
        | course
        | {
            "correction": correction_note(meeting),
            "time": clock_words(meeting),
            "host": with_post(meeting, respell(meeting.host_name)),
            "due": len(present) + len(on_leave) + len(absent),
            "present": present,
            "on_leave": on_leave,
            "absent": absent,
            "guests": guests_words(meeting, present=True),
            "spoken": tuple(_spoken(parts, meeting, respell) for parts in _speeches(remarks)),
            "leaders": (
                *(
                    comment_on(
                        remark.agenda_item.subject.name,
                        respell(remark.raised_by),
                        respell(for_the_record(remark)),
                    )
                    for remark in remarks
                    if remark.kind == RemarkKind.LEADERSHIP
                ),
                *paragraphs_of(course["speeches"], "leadership"),
            ),
            "way": way_words(poll_of(meeting), vocabulary_of(meeting.plan), joint),
            "joint": joint,
            "issued": issued,
            "returned": returned,
            "valid": valid,
            "invalid": invalid,
            "outcomes": outcome_rows(meeting),
        }
        | _results(meeting, is_counted=bool(issued or tally_of(meeting)))
    )
    if any(person.is_numbered for person in meeting.attendees.all()):
        minutes |= {"present_on_sheet": len(present), "present": (), "on_leave": (), "absent": ()}
    tally = tally_of(meeting)
    return as_recorded(minutes, tally) if tally else minutes


def _results(meeting: Meeting, *, is_counted: bool) -> dict[str, Any]:
    """The announced results as tables, and what decided a vote for or against."""
    rules, outcomes = rules_of(meeting), outcomes_of(meeting)
    named = [(outcome.name, outcome.standing) for outcome in outcomes if outcome.standing]
    with in_chinese():
        rule = how_decided(rules) if is_counted and rules.ballot.is_election else ""
    return {
        "grid": results_grid(named, in_order=True) if named else _one_grade_grid(outcomes),
        "by_criterion": criteria_votes(named),
        "rule": rule,
        "needed": votes_needed(meeting) if rule else (),
    }


def _one_grade_grid(outcomes: list[Outcome]) -> Grid:
    is_graded = any(outcome.grade for outcome in outcomes)
    rows = tuple(
        GridRow(
            number=str(number),
            name=outcome.name,
            cells=(
                *map(str, (*outcome.counts.values(), outcome.abstained, outcome.invalid)),
                *[outcome.grade or NO_FIGURE] * is_graded,
            ),
        )
        for number, outcome in enumerate(outcomes, 1)
    )
    return Grid(columns=(*outcomes[0].counts, *OTHERS, *["测评结果"] * is_graded), rows=rows) if rows else NO_GRID


def _speeches(remarks: Iterable[Remark]) -> list[list[Remark]]:
    """Gather the parts into which the office has split one remark; only they share its moment of typing."""
    speeches: dict[object, list[Remark]] = defaultdict(list)
    for remark in remarks:
        if remark.kind != RemarkKind.LEADERSHIP:
            speeches[remark.at, remark.agenda_item_id, remark.kind, remark.raised_by, remark.answer].append(remark)
    return list(speeches.values())


def _spoken(parts: Sequence[Remark], meeting: Meeting, respell: Callable[[str], str]) -> SpokenRow:
    *first, last = map(for_the_record, parts)
    remark, text = parts[0], "；".join([*(part.rstrip("。") for part in first), last])
    somebody = voters_of(meeting.plan.congress, rules_of(meeting), meeting.voter_group).called
    return SpokenRow(
        name=remark.agenda_item.subject.name,
        speaker=respell(remark.raised_by) or somebody,
        text=respell(text),
        answer=respell(without_numbers(remark.answer)),
        question=remark.kind == RemarkKind.QUESTION,
    )


def _with_later_votes[Minutes: (MeetingRecord, MeetingSummary)](minutes: Minutes, meeting: Meeting) -> Minutes:
    """Tell the run-offs that were held within the meeting after its result, and all else after its close."""
    with_votes = bool(minutes.outcomes)
    held = run_offs_held(meeting, with_votes=with_votes)
    within = {added: facts for added, facts in held if continues_meeting(added) and not facts.is_moot}
    minutes = replace(minutes, run_offs=tuple(within.values()))
    return with_meetings_aftermath(minutes, meeting, with_votes=with_votes, in_its_course=within)


def meeting_record(meeting: Meeting) -> MeetingRecord:
    """会议记录. Unless a minute-taker is named, it is whoever typed remarks on its day."""
    named, tally = officers_of(poll_of(meeting)), tally_of(meeting)
    officers = "，".join(f"{office}{'、'.join(named[role])}" for role, office in OFFICES.items() if role in named)
    record = MeetingRecord(
        **_minutes(meeting),
        officers_agreed=tally is None and steps.SCRUTINEERS in done_steps(meeting),
        recorder=respelling(meeting)(meeting.minute_taker) or typists_of(meeting),
        officers=respelling(meeting)(signers_words(tally)) if tally else officers,
    )
    return _with_later_votes(record, meeting)


def meeting_summary(meeting: Meeting) -> MeetingSummary:
    """会议纪要. It is not dated before a feedback or correction that it tells of."""
    minutes = _minutes(meeting)
    if tally := tally_of(meeting):
        minutes["made_on"] = last_day_told(tally)
    summary = _with_later_votes(MeetingSummary(**minutes), meeting)
    if not minutes["correction"]:
        return summary
    text = comparable("".join(lines_of_draft(render(replace(summary, correction="")))))  # it names only some
    named = [each.now for each in corrections_of(meeting) if bare_key(each.now) in text]
    note = summary.correction.replace(minutes["correction"], correction_note(meeting, named))
    return replace(summary, correction=note)


def for_the_record(remark: Remark) -> str:
    """Return its words. Those with somebody's number give way to the office's wording, or are masked."""
    masked = without_numbers(remark.text)
    return remark.text if masked == remark.text else remark.wording or masked
