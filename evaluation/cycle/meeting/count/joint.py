"""The joint count of a meeting's halls and groups, and the file from which it can be recounted."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from documents.statements.shortfalls import Shortfall
from evaluation.cycle.meeting.count.shortfalls import (
    GroupCount,
    accepted,
    can_tie,
    decisions_of,
    group_key,
    shortfalls_in,
)
from evaluation.cycle.meeting.count.standings import Standing, standing_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.meeting.recorded import graded, tally_of
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.kinds import VoterGroup
from voting.book import sheet_text
from voting.count.joint import count_as_json, joint_format
from voting.count.outcomes import SubjectCount, decide, is_thin, together, valid_marks, weigh, without
from voting.queries.results import certified_tally
from voting.specs import CertifiedTally
from voting.states import SIGNED

# -- The count of a meeting together with those that add to it: further halls or groups of voters, and run-offs.
#
# The first meeting is that of the plan's first group. It alone has results; the others have only their signed counts.


Standings = dict[str, Standing]  # by the code of the assessment, in the order of the ballot
Instead = Mapping[int, CertifiedTally] | None  # by meeting: a count to take in place of its own, as a correction would


@dataclass(frozen=True, slots=True)
class Tie:
    """`seats`: how many of the tied come out ahead. `for_last`: the others are then among the last."""

    codes: list[str]
    seats: int
    for_last: bool


@dataclass(frozen=True, slots=True)
class JointCount:
    """`counts`: of each group. `sources`: names every signed count that went in, run-offs too.

    `counted`: of each subject, in all groups together. `after`: the standings after the first vote and after each
    run-off that went in, by the primary key of its meeting.
    """

    standings: Standings
    counts: list[CertifiedTally]
    sources: str
    counted: dict[str, SubjectCount] = field(default_factory=dict)
    after: dict[int, Standings] = field(default_factory=dict)


def signed_count(meeting: Meeting, instead: Instead = None) -> CertifiedTally | None:
    if instead and meeting.pk in instead:
        return instead[meeting.pk]
    if tally := tally_of(meeting):
        return graded(tally)
    poll = poll_of(meeting)
    return certified_tally(poll) if poll is not None and poll.state in SIGNED else None


def added_to(first: Meeting) -> list[Meeting]:
    return list(first.additions.exclude(state=MeetingState.CANCELLED).select_related("plan").order_by("pk"))


def run_off_number(meeting: Meeting) -> int:
    """Return the place of a run-off among those of its meeting, from 1."""
    earlier = run_offs_of(meeting.adds_to) if meeting.adds_to and meeting.run_off_seats else []
    return 1 + sum(vote.pk < meeting.pk for vote in earlier)


def run_offs_of(first: Meeting) -> list[Meeting]:
    """Return them in the order in which they were called. Their place in it, from 1, is their number."""
    return [meeting for meeting in added_to(first) if meeting.run_off_seats]


def group_counts(first: Meeting, instead: Instead = None) -> list[GroupCount]:
    """Of each group of the plan; of one without a name if it has none."""
    own, *others = rules_at(first).voter_groups or (VoterGroup(""),)
    count = signed_count(first, instead)
    counts = [GroupCount(own, first, count, is_whole=count is not None)]
    meetings = {meeting.voter_group: meeting for meeting in added_to(first)} if others else {}
    codes = _codes(first, count, instead) if count else []
    going_on = accepted(first) if others else set()
    for group in others:
        meeting, is_left_out = meetings.get(group.name), group_key(group.name) in going_on
        signed = signed_count(meeting, instead) if meeting and not is_left_out else None
        is_whole = signed is not None and {subject.ref for subject in signed.subjects} >= set(codes)
        counts.append(GroupCount(group, meeting, signed, is_whole, is_left_out))
    return counts


def shortfalls_of(first: Meeting, instead: Instead = None, groups: list[GroupCount] | None = None) -> list[Shortfall]:
    """Decided or not, of the first meeting or of a run-off."""
    groups = groups or group_counts(first, instead)
    own = groups[0].count
    needs_codes = own and (rules_at(first).ballot.has_score or can_tie(rules_at(first)))
    return shortfalls_in(first, groups, _codes(first, own, instead) if own and needs_codes else [])


def undecided(first: Meeting, instead: Instead = None, groups: list[GroupCount] | None = None) -> list[Shortfall]:
    """Those that keep the result from being shown. A result that an earlier release made of this count stands."""
    groups = groups or group_counts(first, instead)
    shortfalls = shortfalls_of(first, instead, groups)
    going_on = accepted(first) if shortfalls else set()
    waiting = [each for each in shortfalls if each.by_law or each.key not in going_on]
    if waiting and _has_results(first, groups):
        return [each for each in waiting if each.kind == "group"]
    return waiting


def _has_results(first: Meeting, groups: list[GroupCount]) -> bool:
    """Whether results were made of these very polls, or of these tallies before a correction."""
    if first.adds_to_id or groups[0].count is None:
        return False
    made = first.deputies.filter(assessment__result__poll_code=first.poll_code)
    sources = made.values_list("assessment__result__counts_used", flat=True).first()
    polls = [part.count.code for part in groups[1:] if part.count and part.count.code]
    return sources is not None and all(f"poll:{code}" in sources.split() for code in polls)


def joint_count(first: Meeting, instead: Instead = None) -> JointCount | None:
    """None until every group is counted, and every shortfall decided."""
    rules, every = rules_at(first), group_counts(first, instead)
    groups = [group for group in every if not group.is_left_out]
    counts = [group.count for group in groups if group.count and group.is_whole]
    if len(counts) < len(groups) or undecided(first, instead, every):
        return None
    codes = _codes(first, counts[0], instead)
    by_group = {group.group.name: _of(count, codes) for group, count in zip(groups, counts, strict=True)}
    unread, decided = unread_marks(first, instead, every, codes), decided_grades(first, instead)
    if rules.is_plain_vote:  # nothing depends on other subjects or boxes, so the signed grades stand
        signed = (subject for subject in counts[0].subjects if subject.ref in codes)
        outcomes = [replace(each.outcome, grade=decided.get(each.ref, each.outcome.grade)) for each in signed]
    elif groups[0].group.weight:
        weights = {group.group.name: group.group.weight for group in groups}
        outcomes = weigh(rules.ballot, by_group, weights, k=rules.smallest_group, unread=unread)
    else:
        joined = together(rules.ballot, list(without(by_group, unread).values()))
        outcomes = decide(rules.ballot, joined, scale=rules.marks, grading=rules.grading)
    standings = {code: standing_of(outcome, rules) for code, outcome in zip(codes, outcomes, strict=True)}
    for index in {index for _group, index in unread if not any(valid_marks(outcomes[index].count))}:
        standings[codes[index]] = standings[codes[index]].withheld()
    used = [group.meeting for group in groups if group.meeting]
    after = {first.pk: dict(standings)}
    for meeting in added_to(first) if any(ties_in(standings)) else ():
        tie = tie_of(meeting, standings)
        chosen = own_standings(meeting, instead) if tie and not undecided(meeting, instead) else {}
        if tie and chosen.keys() == set(tie.codes):
            standings |= {code: _after(standings[code], chosen[code], tie) for code in tie.codes}
            used.append(meeting)
            after[meeting.pk] = dict(standings)
    counted = {code: outcome.count for code, outcome in zip(codes, outcomes, strict=True)}
    sources = [*map(_source, used), *(f"tie:{code}:{grade}" for code, grade in decided.items())]
    return JointCount(standings, counts, " ".join(sources), counted, after)


def decided_grades(first: Meeting, instead: Instead = None) -> dict[str, str]:
    """Return the grade that the officers gave each subject whose leading grades are still tied, by its code."""
    if not can_tie(rules_at(first)):
        return {}
    going_on = {key: each.shortfall for key, each in decisions_of(first).items() if not each.repeats}
    ties = (each for each in shortfalls_of(first, instead) if each.kind == "tie" and each.key in going_on)
    return {tie.code: going_on[tie.key]["grade"] for tie in ties}


def unread_marks(first: Meeting, instead: Instead, groups: list[GroupCount], codes: list[str]) -> set[tuple[str, int]]:
    """Group and place of each subject whose marks the officers left out."""
    if not rules_at(first).ballot.has_score:
        return set()
    thin = [each for each in shortfalls_of(first, instead, groups) if each.kind == "marks"]
    going_on = accepted(first) if thin else set()
    return {(each.group, codes.index(each.code)) for each in thin if each.key in going_on}


def moot_run_offs(first: Meeting, instead: Instead = None) -> list[Meeting]:
    """Those that were counted, and whose tie a correction has done away with."""
    held = [meeting for meeting in run_offs_of(first) if signed_count(meeting)]
    joint = joint_count(first, instead) if held else None
    unused = [meeting for meeting in held if joint and _source(meeting) not in joint.sources.split()]
    return [meeting for meeting in unused if not undecided(meeting, instead)]


def own_standings(meeting: Meeting, instead: Instead = None) -> Standings:
    """By this meeting's votes alone; empty until they are signed."""
    rules, count = rules_at(meeting), signed_count(meeting, instead)
    if count is None:
        return {}
    codes = _codes(meeting, count, instead)
    outcomes = decide(rules.ballot, _of(count, codes), scale=rules.marks, grading=rules.grading)
    standings = [standing_of(outcome, rules) for outcome in outcomes]
    for index, outcome in enumerate(outcomes):
        if is_thin(rules.ballot, outcome.count, rules.smallest_group):
            standings[index] = standings[index].withheld()
    return {code: each.unplaced() if rules.voter_groups else each for code, each in zip(codes, standings, strict=True)}


def standings_at(meeting: Meeting) -> Standings:
    """What this meeting has to show: the joint result at the first one, elsewhere its own."""
    if meeting.adds_to_id:
        return {} if meeting.run_off_seats and undecided(meeting) else own_standings(meeting)
    joint = joint_count(meeting)
    return joint.standings if joint else {}


def ties_in(standings: Standings) -> Iterator[Tie]:
    """That for the last seats, then that for the last places."""
    every = standings.values()
    if tied := [code for code, standing in standings.items() if standing.chosen is None]:
        yield Tie(tied, standings[tied[0]].seats - sum(bool(each.chosen) for each in every), for_last=False)
    if tied := [code for code, standing in standings.items() if standing.last is None]:
        left = standings[tied[0]].last_places - sum(bool(each.last) for each in every)
        yield Tie(tied, len(tied) - left, for_last=True)


def open_ties(first: Meeting) -> list[Tie]:
    """Those for which no run-off is under way."""
    spec = rules_at(first).ballot
    standings = standings_at(first) if spec.seats or spec.last else {}
    ties = list(ties_in(standings))
    waiting = [meeting for meeting in added_to(first) if meeting.state != MeetingState.CLOSED] if ties else []
    return [] if any(tie_of(meeting, standings) for meeting in waiting) else ties


def tie_of(run_off: Meeting, standings: Standings) -> Tie | None:
    """The open tie that this meeting votes on. A corrected tally may have done away with it."""
    if not run_off.run_off_seats:
        return None
    codes = set(run_off.deputies.values_list("assessment__code", flat=True))
    return next(
        (tie for tie in ties_in(standings) if (set(tie.codes), tie.seats) == (codes, run_off.run_off_seats)), None
    )


def _after(tied: Standing, run_off: Standing, tie: Tie) -> Standing:
    """Whoever wins a seat is not among the last, and whoever is among the last wins no seat."""
    voted = replace(tied, run_offs=[*tied.run_offs, run_off.deciding.counts[0]])
    if run_off.chosen is None:
        return voted
    if tie.for_last:
        return replace(voted, last=not run_off.chosen, chosen=tied.chosen if run_off.chosen else False)
    return replace(voted, chosen=run_off.chosen, last=False if run_off.chosen else tied.last)


def _codes(meeting: Meeting, count: CertifiedTally, instead: Instead = None) -> list[str]:
    """Without a subject who left after the ballots were printed, and so takes nobody's rank."""
    if instead and meeting.pk in instead:  # a recorded tally brings its own agenda
        return [subject.ref for subject in count.subjects]
    on_agenda = set(meeting.deputies.values_list("assessment__code", flat=True))
    return [subject.ref for subject in count.subjects if subject.ref in on_agenda]


def _of(count: CertifiedTally, codes: Sequence[str]) -> list[SubjectCount]:
    counted = {subject.ref: subject.outcome.count for subject in count.subjects}
    return [counted[code] for code in codes]


def _source(meeting: Meeting) -> str:
    tally = tally_of(meeting)
    return f"tally:{tally.pk}" if tally else f"poll:{meeting.poll_code}"


# -- The file from which `voting.verify` recounts several halls or groups. It holds no marks that were left out.


def joint_file(first: Meeting) -> bytes | None:
    """None unless the meeting has a joint result."""
    rules = rules_at(first)
    joint = joint_count(first) if rules.voter_groups and not first.adds_to_id else None
    if joint is None:
        return None
    groups, codes = group_counts(first), list(joint.standings)
    unread, boxes = unread_marks(first, None, groups, codes), []
    for group, count in ((part.group, part.count) for part in groups if part.count):
        subjects = {subject.ref: subject for subject in count.subjects}
        counts = without({group.name: [subjects[code].outcome.count for code in codes]}, unread)[group.name]
        numbers = [subjects[code].number for code in codes]
        box = {"name": group.name, "weight": str(group.weight), "book_sha256": count.book_sha256, "numbers": numbers}
        boxes.append(box | {"counts": [count_as_json(counted) for counted in counts]})
    titles = {subject.ref: subject.title for subject in joint.counts[0].subjects}
    return sheet_text(
        {
            "format": joint_format(rules.ballot),
            "title": first.title,
            "ballot": rules.ballot.as_json(),
            "scale": list(rules.marks),
            "grading": rules.grading.as_facts() if rules.grading else None,
            "boxes": boxes,
            "unread": sorted(unread),
            "results": [{"title": titles[code], **_signed(standing)} for code, standing in joint.standings.items()],
        }
    )


def _signed(standing: Standing) -> dict[str, Any]:
    """A seat that a run-off decided does not follow from these boxes."""
    if standing.is_withheld:
        return {"score": standing.score}
    seats = {} if standing.run_offs else {"chosen": standing.chosen, "last": standing.last}
    return {"score": standing.score, "grade": standing.grade, "rank": standing.rank, **seats}
