"""The figures that explain a result: the scores behind a trimmed or weighted mean, and the votes that were needed."""

from collections.abc import Collection, Sequence

from documents.statements.scores import GroupScores, ScoresBehind
from evaluation.base.core.rounding import percent_text
from evaluation.cycle.meeting.count.joint import group_counts, joint_count, signed_count
from evaluation.cycle.meeting.count.shortfalls import decisions_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.plan.kinds import VoterGroup
from voting.count.outcomes import SubjectCount


def scores_behind(meeting: Meeting, codes: Collection[str] | None = None) -> tuple[ScoresBehind, ...]:
    """Nothing for a plain mean, or before all boxes are counted. `codes`: of these subjects only."""
    rules = rules_at(meeting)
    spec, whole = rules.ballot, 0 if meeting.adds_to_id else sum(group.weight for group in rules.voter_groups)
    if not (spec.trim or whole):
        return ()
    parts = [] if meeting.adds_to_id else [part for part in group_counts(meeting) if not part.is_left_out]
    counts = [part.count for part in parts] or [signed_count(meeting)]
    boxes = [{each.ref: _valid(each.outcome.count) for each in count.subjects} if count else {} for count in counts]
    left_out = {each.shortfall["code"] for each in decisions_of(meeting).values() if not each.repeats}
    rows = []
    for item in agenda_of(meeting):
        code = item.assessment.code
        if (codes is not None and code not in codes) or not all(code in box for box in boxes):
            continue
        if code in left_out:  # the plan's weights did not apply; the decision says what did
            continue
        groups = [GroupScores(sum(box[code] for box in boxes))]
        if whole:
            shares = shares_of([part.group for part in parts]).items()
            groups = [GroupScores(box[code], name, share) for box, (name, share) in zip(boxes, shares, strict=True)]
        rows.append(ScoresBehind(item.subject.name, tuple(groups), spec.trim, not whole and len(spec.criteria) > 1))
    is_partial = bool(left_out if codes is None else left_out.intersection(codes))
    return tuple(row._replace(is_one_of_more=is_partial) for row in rows)


def shares_of(groups: Sequence[VoterGroup]) -> dict[str, str]:
    """What each weighs among these (62.5%); nothing for halls."""
    whole = sum(group.weight for group in groups)
    return {group.name: percent_text(group.weight, whole, 2) for group in groups if whole}


def _valid(count: SubjectCount) -> int:
    """Where grades are worth points: the ballots with a grade, in the line that has most."""
    return count.scores.valid if count.scores else max(sum(line.grades) for line in count.lines)


def votes_needed(meeting: Meeting) -> tuple[tuple[str, int], ...]:
    """For each subject the fewest votes in favour that reach the rule's share; nothing if it asks for none."""
    majority = rules_at(meeting).ballot.majority
    joint = joint_count(meeting) if majority else None
    if majority is None or joint is None:
        return ()
    names = {item.assessment.code: item.subject.name for item in agenda_of(meeting)}
    return tuple(
        (names[code], majority.fewest(count.bases[0][majority.base]))
        for code, count in joint.counted.items()
        if code in names
    )
