"""The chair's script, and the figures that the chair reads out."""

from dataclasses import replace

from documents.facts import DecisionRules, HostScript, OutcomeRow
from documents.speaking import in_chinese
from documents.statements.script import after_announcement, after_vote, announcement
from evaluation.cycle.meeting.count.corrections import with_aftermath
from evaluation.cycle.meeting.count.standing_words import spoken
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.counted_script import read_out, rows_of, run_offs_behind, script_with_count
from evaluation.cycle.meeting.presenters.outcome import outcomes_of, outcomes_to_read
from evaluation.cycle.meeting.presenters.script import script_of
from evaluation.cycle.meeting.queries import poll_of, rules_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.wording import how_decided


def host_script(meeting: Meeting) -> HostScript:
    """主持词: with the figures as far as they are known, and the outcome once it is announced or counted by hand."""
    tally = tally_of(meeting)
    figures = (tally.issued, tally.returned, tally.valid, tally.invalid) if tally else read_out(poll_of(meeting))
    script = script_with_count(meeting, figures, outcomes_to_read(tally) if tally else outcomes_of(meeting))
    if not script.outcomes:
        return script
    counted = run_offs_behind(meeting) if script.may_tie and not meeting.adds_to_id else []
    run_offs = tuple(held for held in map(host_script, counted) if held.outcomes)
    last = run_offs[-1] if run_offs else script
    script = replace(script, run_offs=run_offs, is_tied=last.is_tied, next_run_off=last.next_run_off)
    return with_aftermath(script, meeting, in_its_course=counted)


def words_after_count(meeting: Meeting) -> list[str]:
    """Return what the chair reads after a hand count. A tie leads away from the printed script, so all is given."""
    script = host_script(meeting)
    words = [*announcement(script), *after_announcement(script)]
    if script.continues and meeting.adds_to and not script.is_tied:
        return [*words, *after_vote(host_script(meeting.adds_to))]
    return [*words, *after_vote(script)] if script.run_offs else words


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


def outcome_rows(meeting: Meeting) -> tuple[OutcomeRow, ...]:
    """What is announced about each deputy; nothing before it is, and nothing where it is told in private."""
    return rows_of(meeting, outcomes_of(meeting))


def standing_votes(standing: Standing) -> str:
    """`votes_words` for any other ballot."""
    with in_chinese():
        return spoken(standing)
