"""The papers that call and seat a meeting: notice, agenda, sign-in sheet and name cards."""

import re
from dataclasses import replace
from typing import Any

from documents.facts import (
    Agenda,
    AttendeeRow,
    MeetingNotice,
    NameCards,
    Round,
    SignInSheet,
)
from documents.speaking import in_chinese
from documents.statements.notices import so_many
from documents.statements.parts import short_body
from documents.statements.proceedings import agenda_items
from evaluation.cycle.meeting.count.joint import group_counts
from evaluation.cycle.meeting.models import Attendee, Meeting, line_of
from evaluation.cycle.meeting.presenters.people import others_words
from evaluation.cycle.meeting.proceedings.paper_facts import (
    clock_words,
    deputies_note,
    guests_words,
    in_writing,
    reporting,
    where,
    with_post,
)
from evaluation.cycle.meeting.proceedings.spelling import correction_note
from evaluation.cycle.meeting.queries import (
    agenda_of,
    attendance_of,
    count_unrated,
    rules_of,
)
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.meeting.steps import QUESTIONS
from evaluation.cycle.plan.papers.facts import post_words, round_of

SPARE_LINES = 3  # on a sign-in sheet: for a body of guests, and at a single meeting for whoever was not expected


def meeting_notice(meeting: Meeting) -> MeetingNotice:
    """会议通知."""
    facts = round_of(meeting.plan, [item.assessment for item in agenda_of(meeting)], meeting.voter_group)
    return MeetingNotice(
        **(where(meeting, calling=True) | {"made_on": None}),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        addressee=_addressee(meeting, facts),
        time=clock_words(meeting),
        reporting=reporting(meeting),
        agenda=agenda_items(facts, rules_of(meeting).sequence),
        attending=_attending(meeting, facts),
        invited=guests_words(meeting),
        written=in_writing(meeting),
        unrated=count_unrated(meeting),
        has_groups=_has_groups(meeting),
        has_questions=QUESTIONS in rules_of(meeting).sequence,
        by_phone=meeting.voting_by in {VotingBy.PHONE, VotingBy.BOTH},
        paper_too=meeting.voting_by == VotingBy.BOTH,
    )


def _attending(meeting: Meeting, facts: Round) -> str:
    """The first meeting's notice calls every hall or group, with their numbers once all are known."""
    if meeting.adds_to_id or not rules_of(meeting).voter_groups:
        return so_many(facts.audience, attendance_of(meeting).due)
    due = {part.group.name: attendance_of(part.meeting).due if part.meeting else 0 for part in group_counts(meeting)}
    parts = (so_many(name, count if all(due.values()) else 0) for name, count in due.items())
    return "、".join(parts) if facts.joint_voters else f"{facts.audience}（{'、'.join(parts)}）"


def _has_groups(meeting: Meeting) -> bool:
    """Whether deputies' groups have a part in it: a single meeting is held by the office alone."""
    return not meeting.plan.is_single_meeting and meeting.plan.congress.groups.exists()


def _addressee(meeting: Meeting, facts: Round) -> str:
    """Everybody whom the notice asks for something."""
    rated = f"各{facts.words.party}"
    if facts.by_voters:
        groups = "各代表小组，" if _has_groups(meeting) else ""
        return (f"{meeting.group.name}，" if meeting.group else groups) + f"各{facts.voters_called}、{rated}"
    invited = facts.voters if meeting.adds_to_id else facts.all_voters
    voters = f"{short_body(facts.organiser)}各组成人员" if invited.called == "组成人员" else invited.addressed
    return f"{voters}，{rated}" + ("，各列席人员" if guests_words(meeting) else "")


def agenda(meeting: Meeting) -> Agenda:
    """会议议程."""
    shared: dict[str, Any] = where(meeting)
    return Agenda(
        **shared,
        time=clock_words(meeting),
        host=meeting.host_name,
        items=agenda_items(shared["round"], rules_of(meeting).sequence),
        written=in_writing(meeting),
        correction=deputies_note(meeting),
        reporting=reporting(meeting),
    )


def sign_in_sheet(meeting: Meeting) -> SignInSheet:
    """签到册."""
    listed = _as_seated(meeting)
    posts = {line_of(item.assessment, listed): post_words(item.assessment) for item in agenda_of(meeting)}
    figures = attendance_of(meeting)
    with in_chinese():
        unnamed = figures.due - sum(person.votes for person in listed)
        people = (
            *_leader_apart(meeting, listed),
            *[AttendeeRow(name="", kind=meeting.voters_called)] * unnamed,
            *(row for person in listed for row in _lines_for(person, posts.get(person, ""))),
        )
        return SignInSheet(
            **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
            people=people + (AttendeeRow(name=""),) * (SPARE_LINES if meeting.plan.is_single_meeting else 0),
            correction=correction_note(meeting),
            due=figures.due,
            others=others_words(replace(figures, guests=0) if any(person.is_body for person in listed) else figures),
        )


def _as_seated(meeting: Meeting) -> list[Attendee]:
    """Return the list with those who vote first, whenever they were added."""
    return sorted(meeting.attendees.all(), key=lambda person: not person.votes)


def _leader_apart(meeting: Meeting, listed: list[Attendee]) -> list[AttendeeRow]:
    """Return a line for the leader who comments, if the list lacks that person."""
    leader = with_post(meeting, meeting.commenting_leader)
    is_listed = any(person.plain_name in leader for person in listed)
    return [AttendeeRow(name=leader, kind="点评领导")] if leader and not is_listed else []


def _lines_for(person: Attendee, post: str) -> list[AttendeeRow]:
    """Return one line for a person. A body of guests gets as many as it states (乡镇人大主席15人), or else a few."""
    if not person.is_body:
        name = "" if person.is_numbered else person.name
        return [AttendeeRow(name=name, post=person.title or post, kind=person.capacity)]
    counted = re.fullmatch(r"(\D+)(\d\d?)[人名]", person.name)
    body, lines = (counted[1], int(counted[2])) if counted else (person.name, SPARE_LINES)
    return [AttendeeRow(name="", post=body, kind=person.capacity)] * lines


def name_cards(meeting: Meeting, kind: type[NameCards] = NameCards) -> NameCards:
    """座签 of everybody expected; NamePlates for stands."""
    names = tuple(person.plain_name for person in _as_seated(meeting) if not (person.is_numbered or person.is_body))
    return kind(round=round_of(meeting.plan), made_on=None, names=names)
