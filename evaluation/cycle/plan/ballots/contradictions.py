"""Whether a grading rule can be meant: counts that show where it contradicts itself. Pure: no Django, no clock.

A rule can be meant when every grade that it names is given for some counts, when a vote that becomes worse never makes
the result better, and when such a vote never passes over a grade. It may pass over one where poor votes have a share of
their own: that is what such a share is for. Only counts in which two grades share all votes are tried, at the edges of
the thresholds.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise, permutations
from math import floor, lcm

from voting.count.rules import GradingRule, grade

Counts = dict[str, int]


@dataclass(frozen=True, slots=True)
class Contradiction:
    """A counterexample: `counts` get the grade `given`, which cannot be intended.

    Without `changed`, no counts at all give `grade`, not even these. With `changed`, one vote that becomes worse, from
    the first grade to the second, turns the result into `after`: it passes over `grade`, or becomes better.
    """

    grade: str
    counts: Counts
    given: str
    changed: tuple[str, str] | None = None
    after: str = ""


def contradiction(rule: GradingRule, scale: Sequence[str]) -> Contradiction | None:
    """The first contradiction found, with the simplest counts; None if the rule is consistent."""
    ballots = _ballots(rule)
    if leap := _find_leap(rule, scale, ballots):
        return leap
    given = {_graded(counts, ballots, rule) for counts in _tried_counts(rule, scale, ballots)}
    return next((_without_votes(rule, scale, ballots, name) for name in _grades_of(rule) if name not in given), None)


def depends_on_order(rule: GradingRule, reordered: GradingRule, scale: Sequence[str]) -> bool:
    """Whether the same steps in another order give another grade for some counts."""
    ballots = _ballots(rule)
    tried = _tried_counts(rule, scale, ballots)
    return any(_graded(counts, ballots, rule) != _graded(counts, ballots, reordered) for counts in tried)


def _ballots(rule: GradingRule) -> int:
    """So many that every threshold is a whole number."""
    return 2 * lcm(*(step.threshold.share.denominator for step in rule.steps))


def _find_leap(rule: GradingRule, scale: Sequence[str], ballots: int) -> Contradiction | None:
    """Counts with which one worse vote passes over a grade of the rule, or makes the result better."""
    order = sorted(_grades_of(rule), key=scale.index)
    for counts in _tried_counts(rule, scale, ballots):
        given = _graded(counts, ballots, rule)
        for better, worse in pairwise(scale):
            if counts[better]:
                moved = {**counts, better: counts[better] - 1, worse: counts[worse] + 1}
                after = grade(moved, {rule.base: ballots}, rule)
                fall = order.index(after.grade) - order.index(given)
                by_poor_votes = after.decided_by is not None and scale[0] not in after.decided_by.step.counts
                if fall < 0 or (fall > 1 and not by_poor_votes):
                    passed = order[order.index(given) + 1] if fall > 1 else after.grade
                    return Contradiction(passed, counts, given, (better, worse), after.grade)
    return None


def _without_votes(rule: GradingRule, scale: Sequence[str], ballots: int, name: str) -> Contradiction:
    """The counts that should give this grade if any do: just enough votes for its step, or all for the worst grade."""
    step = next((step for step in rule.steps if step.grade == name), None)
    enough = min(step.threshold.fewest(ballots), ballots) if step else 0
    counts = dict.fromkeys(scale, 0) | {scale[-1]: ballots - enough}
    if step:
        counts[step.counts[-1]] += enough
    return Contradiction(name, counts, _graded(counts, ballots, rule))


def _tried_counts(rule: GradingRule, scale: Sequence[str], ballots: int) -> Iterator[Counts]:
    """All ballots for two grades, at the edges of every threshold."""
    edges = {floor(step.threshold.share * ballots) + near for step in rule.steps for near in (-1, 0, 1)}
    for first, second in permutations(scale, 2):
        for count in sorted({0, ballots} | {edge for edge in edges if 0 < edge < ballots}):
            yield dict.fromkeys(scale, 0) | {first: count, second: ballots - count}


def _graded(counts: Counts, ballots: int, rule: GradingRule) -> str:
    return grade(counts, {rule.base: ballots}, rule).grade


def _grades_of(rule: GradingRule) -> list[str]:
    return list(dict.fromkeys([*(step.grade for step in rule.steps), rule.otherwise]))
