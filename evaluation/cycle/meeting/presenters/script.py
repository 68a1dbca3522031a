"""What the chair's words are made from. The words are in `documents.statements.chair`."""

from typing import Any

from documents.facts import HostScript
from documents.speaking import in_chinese
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.attendees.departures import misprint_of
from evaluation.cycle.meeting.count.joint import run_off_number
from evaluation.cycle.meeting.count.shortfalls import accepted, decided_at, low_turnout_in_hall
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.chair import chair_comments
from evaluation.cycle.meeting.presenters.people import own_line
from evaluation.cycle.meeting.proceedings.course import silent_at
from evaluation.cycle.meeting.proceedings.paper_facts import (
    guests_words,
    in_writing,
    offers_phones,
    reporting,
    trial_ballots,
    where,
    with_post,
)
from evaluation.cycle.meeting.proceedings.spelling import officer_names
from evaluation.cycle.meeting.queries import (
    attendance_of,
    enough_present,
    fewest_present,
    host_words,
    is_short,
    poll_of,
    rules_of,
    slips_printed,
)
from evaluation.cycle.meeting.run_sheet.run_offs import continues_meeting
from evaluation.cycle.meeting.states import VotingBy
from voting.states import Role

Facts = dict[str, Any]


def script_of(meeting: Meeting) -> HostScript:
    """As the hall stands now, without anything of the count."""
    figures, poll, silent, rows = attendance_of(meeting), poll_of(meeting), silent_at(meeting), reporting(meeting)
    officers = officer_names(meeting) if poll else []
    chief, scrutineers, tellers = (
        "、".join(name for role, name in officers if role == post)
        for post in (Role.CHIEF, Role.SCRUTINEER, Role.TELLER)
    )
    with in_chinese():
        own = own_line(meeting)
    is_accepted, number = is_accepted_in_hall(meeting), run_off_number(meeting)
    return HostScript(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        **_way_of_voting(meeting.practice_of or meeting),
        host=meeting.host_name,
        due=figures.due,
        quorum=0 if is_accepted else fewest_present(meeting, figures.due),
        written=in_writing(meeting),
        silent=tuple(row for row in rows if row.name in silent),
        written_unrated=not rules_of(meeting).written_on_ballot,
        reporting=rows,
        present=figures.present if is_accepted or enough_present(meeting, figures) else 0,  # else the blank
        guests=guests_words(meeting, present=bool(figures.present)),
        chief=chief,
        scrutineers=scrutineers,
        tellers=tellers,
        own_line=own,
        tried=bool(trial_ballots(poll)),
        **(_head_of_committee(meeting) | _commenting_leader(meeting)),
        own_lines=tuple(host_words(meeting.plan.congress_id).items()),
        dropped=misprint_of(meeting, poll).extra,
        speeches=tuple(part for part in rules_of(meeting).sequence if part in {steps.INVESTIGATION, steps.PLEDGE}),
        sequence=rules_of(meeting).sequence,
        votes_only=bool(meeting.adds_to_id),
        run_off_seats=meeting.run_off_seats,
        run_off_number=number,
        next_run_off=number + bool(meeting.run_off_seats),
        continues=continues_meeting(meeting),
        may_tie=bool(rules_of(meeting).ballot.seats or rules_of(meeting).ballot.last),
        waits_for_others=bool(rules_of(meeting).voter_groups),
    )


def is_accepted_in_hall(meeting: Meeting) -> bool:
    """Whether too few are here, and the officers have decided to go on."""
    short = low_turnout_in_hall(meeting)
    return short is not None and not short.by_law and short.key in accepted(decided_at(meeting))


def _way_of_voting(meeting: Meeting) -> Facts:
    """By what was printed, or else by what the office said. A single meeting is on paper unless it said otherwise."""
    if (poll := poll_of(meeting)) and slips_printed(meeting):
        return {"by_phone": offers_phones(poll), "phone_only": not poll.printed_paper}
    way = meeting.voting_by or (VotingBy.PAPER if is_short(meeting) and not poll else "")
    return {"by_phone": way != VotingBy.PAPER, "phone_only": way == VotingBy.PHONE, "is_way_open": not way}


def _head_of_committee(meeting: Meeting) -> Facts:
    """The chairman, with the post, if exactly one is expected. One who chairs neither greets nor calls on himself."""
    heads = list(meeting.attendees.filter(title__regex=r"(^|常委会)主任$"))
    if len(heads) != 1:
        return {}
    return {"head_chairs": True} if heads[0].name in meeting.host_name else {"leader": heads[0].title + heads[0].name}


def _commenting_leader(meeting: Meeting) -> Facts:
    """Whom the office named; otherwise it is taken to be the chairman."""
    leader = with_post(meeting, meeting.commenting_leader.removesuffix("同志"))
    return {"leader": leader, "host_comments": chair_comments(meeting)} if leader else {}
