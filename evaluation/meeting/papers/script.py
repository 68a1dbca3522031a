"""The chair's script, and the figures that the chair reads out."""

from documents.facts import (
    HostScript,
    OutcomeRow,
)
from documents.speaking import in_chinese
from evaluation.meeting.models import Meeting
from evaluation.meeting.papers.shared import (
    deputies_note,
    guests_words,
    in_writing,
    offers_phones,
    reporting,
    trial_ballots,
    where,
)
from evaluation.meeting.presenters.officers import officers_of
from evaluation.meeting.presenters.outcome import outcomes_of
from evaluation.meeting.presenters.people import own_line
from evaluation.meeting.proceedings import silent_at
from evaluation.meeting.queries import (
    attendance_of,
    enough_present,
    fewest_present,
    poll_of,
    rules_of,
    slips_printed,
)
from evaluation.meeting.standing_words import spoken
from evaluation.meeting.standings import Standing
from evaluation.meeting.states import VotingBy
from evaluation.plan.papers import votes_words
from evaluation.plan.wording import how_decided
from voting.models import Poll
from voting.queries.results import certified_tally
from voting.states import SIGNED, Role


def host_script(meeting: Meeting) -> HostScript:
    """主持词: with the figures as far as they are known, and the outcome only once it is announced."""
    rules, figures, poll = rules_of(meeting), attendance_of(meeting), poll_of(meeting)
    officers, silent = officers_of(poll), silent_at(meeting)
    with in_chinese():
        rule = how_decided(rules)
        own = own_line(meeting)
    issued, returned, valid, invalid = read_out(poll)
    return HostScript(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        host=meeting.host_name,
        due=figures.due,
        quorum=fewest_present(meeting, figures.due),
        written=in_writing(meeting),
        silent=tuple(row for row in reporting(meeting) if row.name in silent),
        written_unrated=not rules.written_on_ballot,
        correction=deputies_note(meeting),
        reporting=reporting(meeting),
        present=figures.present if enough_present(meeting, figures) else 0,  # else the blank, and both sentences
        guests=guests_words(meeting, present=bool(figures.present)),
        chief="、".join(officers.get(Role.CHIEF, [])),
        scrutineers="、".join(officers.get(Role.SCRUTINEER, [])),
        tellers="、".join(officers.get(Role.TELLER, [])),
        by_phone=offers_phones(poll) if slips_printed(meeting) else meeting.voting_by != VotingBy.PAPER,
        phone_only=meeting.voting_by == VotingBy.PHONE and not (poll and poll.printed_paper),
        own_line=own,
        tried=bool(trial_ballots(poll)),
        leader=_leader(meeting),
        rule=rule,
        issued=issued,
        returned=returned,
        valid=valid,
        invalid=invalid,
        outcomes=outcome_rows(meeting),
    )


def outcome_rows(meeting: Meeting) -> tuple[OutcomeRow, ...]:
    """What is announced about each deputy; nothing before it is, and nothing where it is told in private."""
    joint = "合并计票，" if rules_of(meeting).voter_groups else ""  # the ballots named beside it are this hall's
    return tuple(
        OutcomeRow(
            name=outcome.name,
            counts=joint + standing_votes(outcome.standing)
            if outcome.standing
            else votes_words(outcome.counts, outcome.abstained, outcome.invalid),
            grade=outcome.grade,
        )
        for outcome in outcomes_of(meeting)
    )


def standing_votes(standing: Standing) -> str:
    """`votes_words` for any other ballot."""
    with in_chinese():
        return spoken(standing)


def _leader(meeting: Meeting) -> str:
    """The chairman of the committee, with the post, if exactly one is expected; otherwise the pen names who speaks."""
    heads = meeting.attendees.filter(title__regex=r"(^|常委会)主任$")
    return "".join(f"{head.title}{head.name}" for head in heads) if len(heads) == 1 else ""


def read_out(poll: Poll | None) -> tuple[int, int, int, int]:
    """Issued, returned, valid and invalid ballots, once the scrutineers have signed them; zeros before."""
    if poll is None or poll.state not in SIGNED:
        return 0, 0, 0, 0
    total = certified_tally(poll).total
    return total.issued, total.returned, total.valid, total.invalid
