"""What the chair's words are made from, and those of one step. The words are in `documents.statements.chair`."""

from dataclasses import replace
from typing import Any, cast

from documents.facts import HostScript
from documents.facts.words import words_of
from documents.speaking import in_chinese
from documents.statements import chair
from documents.statements.own_lines import fill
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.attendees.departures import misprint_of
from evaluation.cycle.meeting.count.joint import run_offs_of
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
    agenda_of,
    attendance_of,
    cast_and_issued,
    enough_present,
    fewest_present,
    host_words,
    is_absent,
    is_short,
    poll_of,
    rules_of,
    slips_printed,
)
from evaluation.cycle.meeting.run_sheet.run_offs import continues_meeting
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.meeting.steps import Step
from evaluation.cycle.plan.papers.facts import deputy_row, vocabulary_of
from voting.states import Role, State

Facts = dict[str, Any]
# steps that a void round stops at
VOTING = frozenset({steps.SLIPS, steps.OPEN_VOTE, steps.CLOSE_VOTE, steps.COUNT, steps.CERTIFY})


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
    is_accepted, number = _is_accepted(meeting), _run_off_number(meeting)
    return HostScript(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        **_way_of_voting(meeting),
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


def _run_off_number(meeting: Meeting) -> int:
    earlier = run_offs_of(meeting.adds_to) if meeting.adds_to and meeting.run_off_seats else []
    return 1 + sum(vote.pk < meeting.pk for vote in earlier)


def _is_accepted(meeting: Meeting) -> bool:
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


def sentence(meeting: Meeting, step: Step) -> str:
    """The chair's words for a step, in Chinese whoever reads them."""
    if step.kind == steps.SIGN_IN:  # asked again at every arrival, so without the queries of the others
        own = host_words(meeting.plan.congress_id).get(step.kind, "")
        return fill(own, {"title": meeting.title}) or chair.before_the_meeting(meeting.title)
    if void := void_words(meeting, step):
        return void
    script, figures, poll = script_of(meeting), attendance_of(meeting), poll_of(meeting)
    item = agenda_of(meeting).filter(order=step.order).first() if step.order else None
    opens = step.kind == (steps.SCRUTINEERS if is_short(meeting) else steps.QUORUM)
    if opens and not (enough_present(meeting, figures) or _is_accepted(meeting)):
        return chair.too_few(script.round, figures.due, figures.present)
    if item and step.kind == steps.REPORT and is_short(meeting) and not meeting.practice and is_absent(item):
        return chair.not_here(item.subject.name)
    if step.kind == steps.CLOSE and not meeting.practice and (poll is None or poll.state == State.VOID):
        return chair.closing_without_result(script.round)
    script = replace(script, present=figures.present, cast=cast_and_issued(poll)[0])
    # the short run sheet has no steps of their own for the opening and the box
    kinds = (
        (steps.QUORUM, step.kind, steps.BOX) if step.kind == steps.SCRUTINEERS and is_short(meeting) else [step.kind]
    )
    if script.continues and step.kind == (steps.SLIPS if is_short(meeting) else steps.BOX):
        kinds = [steps.QUORUM, steps.SCRUTINEERS, *dict.fromkeys((steps.BOX, step.kind))]  # not yet said
    speaker = deputy_row(item.assessment) if item else None
    return "\n".join(chair.words_at(cast("chair.StepKind", kind), script, speaker) for kind in kinds)


def void_words(meeting: Meeting, step: Step) -> str:
    """What host and wall say where a void round stopped the vote; else empty."""
    poll = poll_of(meeting) if step.kind in VOTING else None
    if poll is None or poll.state != State.VOID:
        return ""
    return chair.void_round(words_of(vocabulary_of(meeting.plan)))
