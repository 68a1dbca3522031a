"""Whether a result is poor by the plan's rules. No database, no clock."""

from collections.abc import Mapping

from evaluation.cycle.plan.kinds import PassMark
from evaluation.cycle.plan.parameters import Rules
from voting.count.rules import QuestionCount, bases_of

WITHOUT_POOR_VOTES = ("score", "choose")  # the kinds of ballot that have no votes against


def poor_grades(rules: Rules) -> tuple[str, ...]:
    """The grades at the bottom of the scale that count as poor; never the best one."""
    grades = tuple(dict.fromkeys(band.grade for band in rules.ballot.bands)) or rules.scale
    return grades[1:][-2 if rules.poor_grades == "two_lowest" else -1 :]


def good_grades(rules: Rules) -> list[str]:
    return [grade for grade in rules.scale if grade not in poor_grades(rules)]


def base_for_poor(rules: Rules, counted: QuestionCount, due: int, present: int) -> int:
    """Return the number of which `poor_votes` names a share. The votes stand in for people who were not counted."""
    return bases_of(counted, due=due or counted.total, present=present or counted.total)[rules.poor_votes.base]


def is_poor(
    rules: Rules,
    grade: str,
    counts: Mapping[str, int],
    *,
    abstained: int = 0,
    invalid: int = 0,
    due: int = 0,
    present: int = 0,
    last: bool = False,
) -> bool:
    """The grade decides. Where the plan gives none, the votes do: too many poor ones, or too few good ones.

    `counts`: one deputy's votes by grade; `abstained`, `invalid`: the other rows; `due`, `present`: people.
    `last`: among the last places that the plan names, which is poor whatever the grade.
    """
    poor = poor_grades(rules)
    if last:
        return True
    if grade:
        return grade in poor
    if rules.ballot.kind in WITHOUT_POOR_VOTES:
        return False
    counted = QuestionCount(tuple(counts.values()), abstained, invalid)
    against, base = sum(counts.get(name, 0) for name in poor), base_for_poor(rules, counted, due, present)
    if isinstance(rules.poor_votes, PassMark):
        return bool(counts and base) and not rules.poor_votes.met(sum(counts.values()) - against, base)
    return rules.poor_votes.met(against, base)
