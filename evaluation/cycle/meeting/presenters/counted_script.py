"""The chair's script with the count of one vote, and the call that a tie leaves. Word and the screens share them."""

from dataclasses import replace

from documents.facts import HostScript, OutcomeRow
from documents.speaking import in_chinese
from documents.statements.run_offs import call_for_run_off
from evaluation.cycle.meeting.count.boxes import joint_boxes
from evaluation.cycle.meeting.count.joint import (
    Standings,
    joint_count,
    moot_run_offs,
    run_offs_of,
    signed_count,
    ties_in,
    undecided,
)
from evaluation.cycle.meeting.count.standing_words import by_rank
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.outcome import Outcome
from evaluation.cycle.meeting.presenters.script import script_of
from evaluation.cycle.meeting.proceedings.paper_facts import deputies_note
from evaluation.cycle.meeting.queries import agenda_of, rules_of
from evaluation.cycle.plan.wording import how_decided
from voting.models import Poll
from voting.queries.results import certified_tally
from voting.states import SIGNED


def script_with_count(meeting: Meeting, figures: tuple[int, int, int, int], outcomes: list[Outcome]) -> HostScript:
    """Return the script of this one vote, which knows nothing of later run-offs. `figures`: as from `read_out`."""
    with in_chinese():
        rule = how_decided(rules_of(meeting))
    issued, returned, valid, invalid = figures
    script = replace(
        script_of(meeting),
        correction=deputies_note(meeting),
        rule=rule,
        issued=issued,
        returned=returned,
        valid=valid,
        invalid=invalid,
        joint=None if meeting.practice else joint_boxes(meeting),
        outcomes=rows_of(meeting, outcomes),
        is_undecided=_is_undecided(meeting),
    )
    first = meeting.adds_to or meeting
    standings = _standings_after_each(first).get(meeting.pk) if outcomes else None
    if standings is None:
        return script
    if meeting == first:  # the outcomes hold the votes of its run-offs
        as_counted = [replace(each, standing=then) for each, then in zip(outcomes, standings.values(), strict=True)]
        script = replace(script, outcomes=rows_of(meeting, as_counted))
    if any(ties_in(standings)):
        return replace(script, is_tied=True, next_run_off=_next_run_off(meeting))
    return replace(script, chosen=_chosen(first, standings) if script.round.decides else ())


def _standings_after_each(first: Meeting) -> dict[int, Standings]:
    joint = None if rules_of(first).is_plain_vote else joint_count(first)
    return joint.after if joint else {}


def run_offs_behind(first: Meeting) -> list[Meeting]:
    """Return the run-offs that went into the result."""
    used = _standings_after_each(first)
    return [vote for vote in run_offs_of(first) if vote.pk in used]


def _next_run_off(meeting: Meeting) -> int:
    """Return the number of the run-off that follows this vote. One that no longer counts keeps its number."""
    first = meeting.adds_to or meeting
    held, moot = run_offs_of(first), moot_run_offs(first)
    later = (number for number, vote in enumerate(held, start=1) if vote.pk > meeting.pk and vote not in moot)
    return next(later, len(held) + 1)


def _chosen(first: Meeting, standings: Standings) -> tuple[str, ...]:
    """Return the names of those chosen, with the most votes first."""
    names = {item.assessment.code: item.subject.name for item in agenda_of(first)}
    chosen = [code for code, standing in standings.items() if standing.chosen]
    return tuple(names[code] for code in sorted(chosen, key=lambda code: by_rank(standings[code])))


def open_call(first: Meeting) -> str:
    """Return the call for a run-off with which the script ends while a tie is open; otherwise nothing."""
    after = {} if first.adds_to_id else _standings_after_each(first)
    last = (first, *run_offs_behind(first))[-1] if after else None
    return call_for_run_off(_next_run_off(last)) if last and any(ties_in(after[last.pk])) else ""


def _is_undecided(meeting: Meeting) -> bool:
    is_counted = not meeting.voter_group and signed_count(meeting) is not None
    return is_counted and any(shortfall.kind == "turnout" for shortfall in undecided(meeting))


def rows_of(meeting: Meeting, outcomes: list[Outcome]) -> tuple[OutcomeRow, ...]:
    joint = "合并计票，" if rules_of(meeting).voter_groups else ""  # an office's template names this hall's ballots
    return tuple(
        OutcomeRow(name=outcome.name, counts=joint + outcome.votes, grade=outcome.grade) for outcome in outcomes
    )


def read_out(poll: Poll | None) -> tuple[int, int, int, int]:
    """Issued, returned, valid and invalid ballots, once the scrutineers have signed them; zeros before."""
    if poll is None or poll.state not in SIGNED:
        return 0, 0, 0, 0
    total = certified_tally(poll).total
    return total.issued, total.returned, total.valid, total.invalid
