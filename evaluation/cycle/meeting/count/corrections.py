"""What a paper with results must tell besides them: corrections, run-offs, and what was decided about a shortfall."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import date
from itertools import pairwise
from typing import Any

from django.utils import timezone

from documents.facts.base import OfRound
from documents.statements.count import correction
from documents.statements.run_offs import RunOff, run_off, run_off_name
from documents.statements.shortfalls import Shortfall, decided, with_roles
from evaluation.cycle.meeting.count.joint import (
    added_to,
    group_counts,
    joint_count,
    moot_run_offs,
    own_standings,
    run_off_number,
    run_offs_of,
    shortfalls_of,
    signed_count,
)
from evaluation.cycle.meeting.count.scores_behind import scores_behind, shares_of
from evaluation.cycle.meeting.count.shortfalls import decided_at, decisions_of
from evaluation.cycle.meeting.models import Meeting, RecordedTally
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.meeting.recorded import OFFICES, graded, signers_of, tally_of
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from voting.states import Role

Codes = Collection[str] | None  # of the assessments whose results a paper gives; None for all


@dataclass(frozen=True, slots=True)
class Corrected:
    """`is_own`: it changed the subjects' own figures. Otherwise only their places, and its reason is about others."""

    entry: RecordedTally
    is_own: bool

    @property
    def day(self) -> date:
        return timezone.localdate(self.entry.recorded_at)


def figures_in(tally: RecordedTally, code: str) -> tuple[object, ...] | None:
    """All that an entry says about one deputy's votes; None if it has no such row."""
    return _figures(tally).get(code)


def _figures(tally: RecordedTally) -> dict[str, tuple[object, ...]]:
    columns = "counts", "figures", "abstained", "invalid", "recused", "recused_absent"
    totals = tally.due, tally.present, tally.issued, tally.returned, tally.invalid
    return {code: (*totals, *cells) for code, *cells in tally.rows.values_list("assessment__code", *columns)}


def corrections_behind(meeting: Meeting, codes: Codes = None) -> list[Corrected]:
    """Those that changed these results, also in a further hall or a run-off; the earliest first."""
    is_plain, made = rules_at(meeting).is_plain_vote, []
    for box in (meeting, *(() if is_plain else added_to(meeting))):
        last = tally_of(box)
        for former, entry in pairwise(box.tallies.all() if last and last.corrects_id else ()):
            changed = _differing(_figures(former), _figures(entry)) if entry.is_correction else set()
            is_own = bool(changed if codes is None else changed.intersection(codes))
            if is_own or (changed and not is_plain and _displaced(former, entry).intersection(codes or ())):
                made.append(Corrected(entry, is_own))
    return sorted(made, key=lambda corrected: corrected.entry.pk)


def _differing(before: dict[str, Any], after: dict[str, Any]) -> set[str]:
    return {code for code in before | after if before.get(code) != after.get(code)}


def _displaced(former: RecordedTally, entry: RecordedTally) -> set[str]:
    first = entry.meeting.adds_to or entry.meeting
    before, after = (joint_count(first, {entry.meeting_id: graded(tally)}) for tally in (former, entry))
    return _differing(before.standings, after.standings) if before and after else set()


def run_offs_held(meeting: Meeting, codes: Codes = None, *, with_votes: bool) -> Iterator[tuple[Meeting, RunOff]]:
    """Yield each counted run-off with what is told of it. Of its own papers it is part only if it no longer counts."""
    first = meeting.adds_to or meeting
    if rules_at(first).is_plain_vote or meeting.voter_group:
        return
    held = run_offs_of(first)
    moot = moot_run_offs(first) if held else []
    for number, added in enumerate(held, start=1):
        count = signed_count(added) if meeting == first or (added == meeting and added in moot) else None
        subjects = [each for each in (count.subjects if count else ()) if codes is None or each.ref in codes]
        if not (count and subjects):
            continue
        votes = tuple((each.title, each.outcome.count.lines[0].grades[0]) for each in subjects if with_votes)
        standings = own_standings(added)
        told = RunOff(
            votes,
            is_moot=added in moot,
            is_this=added == meeting,
            ballots=(count.total.issued, count.total.returned, count.total.invalid) if len(votes) > 1 else None,
            blank=min(each.outcome.count.lines[0].abstain for each in subjects),
            number=number,
            ties_again=any(standings[each.ref].chosen is None for each in subjects if each.ref in standings),
        )
        yield added, told


def decision_notes(meeting: Meeting, codes: Codes = None) -> Iterator[str]:
    """With today's figures. A shortfall that a correction has done away with is not told; a repeated vote is."""
    decisions = decisions_of(meeting)
    standing = {each.key: each for each in shortfalls_of(meeting)} if decisions else {}
    going_on = [Shortfall(**each.shortfall) for each in decisions.values() if not each.repeats]
    unread = [each for each in going_on if each.kind == "group" or (each.kind == "marks" and each.key in standing)]
    for key, decision in decisions.items():
        then = Shortfall(**decision.shortfall)
        shortfall = then if decision.repeats or then.kind == "group" else standing.get(key)
        if shortfall and shortfall.tied:
            is_open = set(codes or ()) == {shortfall.code} or rules_at(meeting).announce == "on_the_spot"
            shortfall = replace(shortfall, grade=then.grade) if is_open else replace(shortfall, tied=(), grade="")
        if shortfall and (codes is None or not shortfall.code or shortfall.code in codes):
            said = {"officers": with_roles(decision.officers, _roles(meeting)), "reason": decision.reason}
            yield decided(shortfall, repeats=decision.repeats, weights=_weights(meeting, shortfall, unread), **said)


def _roles(meeting: Meeting) -> dict[str, str]:
    """Of the vote's officers, by name."""
    first = decided_at(meeting)
    if tally := tally_of(first):
        return {name: office for office, name in signers_of(tally)}
    poll = poll_of(first)
    return {officer.name: OFFICES.get(Role(officer.role), "") for officer in poll.officers.all()} if poll else {}


def _weights(meeting: Meeting, shortfall: Shortfall, unread: list[Shortfall]) -> str:
    """Of the groups that remain for the subjects of this shortfall."""
    if not shortfall.is_weighted or shortfall.kind == "turnout":
        return ""
    without = {each.group for each in unread if each.code in {"", shortfall.code}}
    groups = [group for group in rules_at(meeting.adds_to or meeting).voter_groups if group.name not in without]
    return "、".join(name + share for name, share in shares_of(groups).items())


def groups_left_out(meeting: Meeting) -> tuple[str, ...]:
    if meeting.adds_to_id or not rules_at(meeting).voter_groups:
        return ()
    return tuple(part.group.name for part in group_counts(meeting) if part.is_left_out)


def with_aftermath[WithResults: OfRound](
    paper: WithResults,
    meeting: Meeting,
    codes: Codes = None,
    *,
    named: Collection[RecordedTally] = (),
    with_votes: bool = True,
    whose: str = "",
    in_its_course: Collection[Meeting] = (),
) -> WithResults:
    """The paper with these notes in its `correction`, and not dated before them. Its round explains the scores.

    `named`: corrections of which it tells already. `whose`: the meeting's name, in a paper about several.
    `in_its_course`: run-offs of which it tells in their own place.
    """
    corrections = corrections_behind(meeting, codes)
    notes = [
        correction(each.day, each.entry.reason * each.is_own, whose + _box(each.entry.meeting, meeting))
        for each in corrections
        if each.entry not in named
    ]
    notes += (f"{whose}{'：' * bool(whose)}{note}" for note in decision_notes(meeting, codes))
    held = run_offs_held(meeting, codes, with_votes=with_votes)
    notes += (run_off(facts) for added, facts in held if added not in in_its_course)
    told: dict[str, Any] = {
        "correction": getattr(paper, "correction", "") + "".join(notes),
        "round": replace(
            paper.round,
            is_corrected=paper.round.is_corrected or bool(corrections),
            groups_left_out=groups_left_out(meeting),
            scores=(*paper.round.scores, *scores_behind(meeting, codes)),
        ),
        "made_on": paper.made_on and max([paper.made_on, *(each.day for each in corrections)]),
    }
    return replace(paper, **told)


def with_meetings_aftermath[WithResults: OfRound](
    paper: WithResults, meeting: Meeting, *, with_votes: bool = True, in_its_course: Collection[Meeting] = ()
) -> WithResults:
    """For a paper that tells of the corrections to its meeting's own tally already."""
    named = list(meeting.tallies.all())
    return with_aftermath(paper, meeting, named=named, with_votes=with_votes, in_its_course=in_its_course)


def _box(box: Meeting, meeting: Meeting) -> str:
    return "" if box == meeting else box.voter_group or run_off_name(run_off_number(box))
