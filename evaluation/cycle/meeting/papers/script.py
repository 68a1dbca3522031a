"""The chair's script, and the figures that the chair reads out."""

from dataclasses import replace

from documents.facts import DecisionRules, HostScript, OutcomeRow
from documents.speaking import in_chinese
from evaluation.cycle.meeting.count.boxes import joint_boxes
from evaluation.cycle.meeting.count.corrections import with_aftermath
from evaluation.cycle.meeting.count.joint import added_to, moot_run_offs, signed_count, standings_at, ties_in, undecided
from evaluation.cycle.meeting.count.standing_words import by_rank, spoken
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.outcome import Outcome, outcomes_of, outcomes_to_read
from evaluation.cycle.meeting.presenters.script import script_of
from evaluation.cycle.meeting.proceedings.paper_facts import deputies_note
from evaluation.cycle.meeting.queries import agenda_of, poll_of, rules_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.wording import how_decided
from voting.models import Poll
from voting.queries.results import certified_tally
from voting.states import SIGNED


def host_script(meeting: Meeting) -> HostScript:
    """主持词: with the figures as far as they are known, and the outcome once it is announced or counted by hand."""
    with in_chinese():
        rule = how_decided(rules_of(meeting))
    tally = tally_of(meeting)
    figures = (tally.issued, tally.returned, tally.valid, tally.invalid) if tally else read_out(poll_of(meeting))
    issued, returned, valid, invalid = figures
    script = replace(
        script_of(meeting),
        correction=deputies_note(meeting),
        rule=rule,
        issued=issued,
        returned=returned,
        valid=valid,
        invalid=invalid,
        joint=joint_boxes(meeting),
        outcomes=_rows(meeting, outcomes_to_read(tally)) if tally else outcome_rows(meeting),
        is_undecided=_is_undecided(meeting),
    )
    if not script.outcomes:
        return script
    is_tied = script.may_tie and not script.waits_for_others and any(ties_in(standings_at(meeting)))
    chosen = _chosen(meeting.adds_to or meeting) if script.round.decides else ()
    run_offs = _run_offs(meeting) if script.may_tie and not meeting.adds_to_id else ()
    return with_aftermath(replace(script, is_tied=is_tied, chosen=chosen, run_offs=run_offs), meeting)


def _run_offs(first: Meeting) -> tuple[str, ...]:
    moot = moot_run_offs(first)
    scripts = [host_script(vote) for vote in added_to(first) if vote.run_off_seats and vote not in moot]
    with in_chinese():
        return tuple(f"再次投票{script.at_ballots}\n{script.at_result}" for script in scripts if script.outcomes)


def _chosen(first: Meeting) -> tuple[str, ...]:
    """Those with the most votes first; none while a tie is open."""
    standings = standings_at(first)
    if any(ties_in(standings)):
        return ()
    names = {item.assessment.code: item.subject.name for item in agenda_of(first)}
    chosen = [code for code, standing in standings.items() if standing.chosen]
    return tuple(names[code] for code in sorted(chosen, key=lambda code: by_rank(standings[code])))


def decision_rules(meeting: Meeting) -> DecisionRules:
    """票决办法: the rules that the chair's script follows."""
    script = script_of(meeting)
    with in_chinese():
        rule = how_decided(rules_of(meeting))
    return DecisionRules(
        round=script.round,
        made_on=script.made_on,
        title=script.title,
        on=script.on,
        place=script.place,
        projects=tuple(row.name for row in script.rated),
        voting=script.voting,
        quorum=script.quorum,
        rule=rule,
    )


def _is_undecided(meeting: Meeting) -> bool:
    is_counted = not meeting.voter_group and signed_count(meeting) is not None
    return is_counted and any(shortfall.kind == "turnout" for shortfall in undecided(meeting))


def outcome_rows(meeting: Meeting) -> tuple[OutcomeRow, ...]:
    """What is announced about each deputy; nothing before it is, and nothing where it is told in private."""
    return _rows(meeting, outcomes_of(meeting))


def _rows(meeting: Meeting, outcomes: list[Outcome]) -> tuple[OutcomeRow, ...]:
    joint = "合并计票，" if rules_of(meeting).voter_groups else ""  # an office's template names this hall's ballots
    return tuple(
        OutcomeRow(name=outcome.name, counts=joint + outcome.votes, grade=outcome.grade) for outcome in outcomes
    )


def standing_votes(standing: Standing) -> str:
    """`votes_words` for any other ballot."""
    with in_chinese():
        return spoken(standing)


def read_out(poll: Poll | None) -> tuple[int, int, int, int]:
    """Issued, returned, valid and invalid ballots, once the scrutineers have signed them; zeros before."""
    if poll is None or poll.state not in SIGNED:
        return 0, 0, 0, 0
    total = certified_tally(poll).total
    return total.issued, total.returned, total.valid, total.invalid
