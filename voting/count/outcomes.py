"""From counts to the result of each subject: grade, score, rank, seat. For one hall, several, or weighted groups.

It imports only the standard library and its like, because the verifier contains a copy. Subjects are places in a list;
whoever joins halls or groups gives them in the same order.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import reduce
from operator import add
from typing import Any

from voting.count.kinds import BallotSpec
from voting.count.rules import Base, GradingRule, QuestionCount, grade
from voting.count.scoring import (
    BallotRuleError,
    Exact,
    band_edges,
    band_of,
    fill_last,
    fill_seats,
    ranks,
    score_texts,
    weighted_mean,
)


@dataclass(frozen=True, slots=True)
class ScoreCount:
    """The scores of one subject. `valid` ballots scored it; `sums`: their points by criterion.

    `highest`, `lowest`: the totals that the rule drops, extreme first; all totals where there are fewer.
    """

    valid: int
    sums: tuple[int, ...]
    abstain: int = 0
    invalid: int = 0
    highest: tuple[int, ...] = ()
    lowest: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class SubjectCount:
    """What was counted of one subject: `scores`, or else `lines` with their `bases` (`voting.count.rules.bases_of`)."""

    lines: tuple[QuestionCount, ...] = ()
    bases: tuple[Mapping[Base, int], ...] = ()
    scores: ScoreCount | None = None

    @property
    def returned(self) -> int:
        return self.scores.valid + self.scores.abstain + self.scores.invalid if self.scores else self.lines[0].total


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """The result of one subject.

    grade        by the bands, else by the grading rule; "" without either, and for criteria without an overall grade
    line_grades  by the grading rule, for each of `count.lines`
    score        exact; None without scores, or where dropping leaves none. `score_text` is for print
    points       the sum of the totals that were kept
    means        of each criterion, over all valid ballots: dropping applies to totals only
    rank         shared by equals (1, 2, 2, 4), who are `tied`; None without ranks or without any mark
    chosen       has a seat, or the majority where there are no seats; None: tied for the last seats
    last         is among the last places; None: tied for them
    vetoed_by    the criterion whose veto gave the grade
    groups       the score of each weighted group
    """

    count: SubjectCount
    grade: str = ""
    line_grades: tuple[str, ...] = ()
    score: Fraction | None = None
    score_text: str = ""
    points: int | None = None
    means: tuple[Fraction | None, ...] = ()
    rank: int | None = None
    tied: bool = False
    chosen: bool | None = False
    last: bool | None = False
    vetoed_by: str = ""
    groups: Mapping[str, Fraction | None] = field(default_factory=dict)

    def as_json(self) -> dict[str, Any]:
        """As ballot book and sheet of totals state it."""
        stated = {name: getattr(self, name) for name in ("grade", "points", "rank", "tied", "chosen", "last")}
        stated |= {"vetoed_by": self.vetoed_by} if self.vetoed_by else {}
        return {**stated, "score": self.score_text, "exact": None if self.score is None else str(self.score)}


def subject_counts(
    spec: BallotSpec, lines: Sequence[QuestionCount], bases: Sequence[Mapping[Base, int]]
) -> list[SubjectCount]:
    """From the counts of all lines of a ballot. On a line of scores, `grades[n]` is how often n points were given."""
    size = len(spec.line_names)
    parts = [slice(start, start + size) for start in range(0, len(lines), size)]
    if spec.is_scored:
        return [SubjectCount(scores=_score_count(spec, lines[part])) for part in parts]
    return [SubjectCount(tuple(lines[part]), tuple(bases[part])) for part in parts]


def points_on(line: QuestionCount) -> int:
    """The sum of a line of scores."""
    return sum(score * times for score, times in enumerate(line.grades))


def _score_count(spec: BallotSpec, lines: Sequence[QuestionCount]) -> ScoreCount:
    totals = [score for score, times in enumerate(lines[-1].grades) for _ in range(times)]
    sums = tuple(points_on(line) for line in lines[: len(spec.criteria)])
    highest, lowest = tuple(totals[::-1][: spec.trim]), tuple(totals[: spec.trim])
    return ScoreCount(len(totals), sums, lines[-1].abstain, lines[-1].invalid, highest, lowest)


def together(spec: BallotSpec, halls: Sequence[Sequence[SubjectCount]]) -> list[SubjectCount]:
    """The counts as if all halls had one box: the highest and lowest are dropped once, of all. Raises ValueError."""
    return [_joined(spec, counts) for counts in zip(*halls, strict=True)]


def _joined(spec: BallotSpec, counts: Sequence[SubjectCount]) -> SubjectCount:
    if scores := [counted.scores for counted in counts if counted.scores]:
        joined = ScoreCount(
            valid=sum(part.valid for part in scores),
            sums=tuple(map(sum, zip(*(part.sums for part in scores), strict=True))),
            abstain=sum(part.abstain for part in scores),
            invalid=sum(part.invalid for part in scores),
            highest=tuple(sorted((total for part in scores for total in part.highest), reverse=True)[: spec.trim]),
            lowest=tuple(sorted(total for part in scores for total in part.lowest)[: spec.trim]),
        )
        return SubjectCount(scores=joined)
    lines = zip(*(counted.lines for counted in counts), strict=True)
    bases = zip(*(counted.bases for counted in counts), strict=True)
    return SubjectCount(
        tuple(reduce(add, line) for line in lines),
        tuple({base: sum(hall[base] for hall in halls) for base in halls[0]} for halls in bases),
    )


def valid_marks(counted: SubjectCount) -> list[int]:
    """How many marks stand behind each mean of a subject."""
    return [counted.scores.valid] if counted.scores else [sum(line.grades) for line in counted.lines]


def is_thin(spec: BallotSpec, counted: SubjectCount, k: int) -> bool:
    """Whether a mean of this subject would tell of fewer than `k` people."""
    return spec.has_score and any(0 < marks < k for marks in valid_marks(counted))


def without(
    groups: Mapping[str, Sequence[SubjectCount]], unread: Collection[tuple[str, int]]
) -> dict[str, list[SubjectCount]]:
    """The counts without the marks of these groups for these subjects, so that no difference gives them away."""
    return {
        group: [_unmarked(counted) if (group, index) in unread else counted for index, counted in enumerate(counts)]
        for group, counts in groups.items()
    }


def _unmarked(counted: SubjectCount) -> SubjectCount:
    if scores := counted.scores:
        return SubjectCount(scores=ScoreCount(0, (0,) * len(scores.sums), scores.abstain, scores.invalid))
    pairs = zip(valid_marks(counted), counted.bases, strict=True)
    return SubjectCount(
        tuple(replace(line, grades=(0,) * len(line.grades)) for line in counted.lines),
        tuple({base: size - marks for base, size in bases.items()} for marks, bases in pairs),
    )


def decide(
    spec: BallotSpec, counts: Sequence[SubjectCount], *, scale: Sequence[str] = (), grading: GradingRule | None = None
) -> list[Outcome]:
    """The results of all subjects of one vote, or of `together`. Raises CountsMismatchError."""
    return _placed(spec, [_alone(spec, counted, scale, grading) for counted in counts], scale, grading)


def weigh(
    spec: BallotSpec,
    groups: Mapping[str, Sequence[SubjectCount]],
    weights: Mapping[str, Exact],
    *,
    k: int,
    unread: Collection[tuple[str, int]] = (),
) -> list[Outcome]:
    """The results where groups of voters have weights. Each group has voted in a poll of its own.

    The highest and lowest are dropped within each group. Only bands give a grade. Raises BallotRuleError: for ballots
    without scores, for a group without a weight or without ballots, and for one with fewer than `k` ballots.
    `unread`: as in `without`; for that subject the other groups share the weight.
    """
    if not spec.has_score:
        raise BallotRuleError("no_score")
    weighted_mean(dict.fromkeys(groups), weights)
    for group, counts in groups.items():
        if any(counted.returned < k for counted in counts):
            raise BallotRuleError("small_group", group=group, k=k)
    groups, outcomes = without(groups, unread), []
    for index, joined in enumerate(together(spec, list(groups.values()))):
        parts = {group: _alone(spec, counts[index], (), None) for group, counts in groups.items()}
        scores = {group: part.score for group, part in parts.items()}
        shares = {group: weight for group, weight in weights.items() if (group, index) not in unread} or weights
        columns = zip(*(parts[group].means for group in shares), strict=True)
        means = tuple(weighted_mean(dict(zip(shares, column, strict=True)), shares) for column in columns)
        score = weighted_mean({group: scores[group] for group in shares}, shares)
        outcomes.append(Outcome(count=joined, score=score, means=means, groups=scores))
    return _placed(spec, outcomes, (), None)


def _alone(spec: BallotSpec, counted: SubjectCount, scale: Sequence[str], grading: GradingRule | None) -> Outcome:
    """What does not depend on the other subjects."""
    if scores := counted.scores:
        means = tuple(Fraction(points, scores.valid) if scores.valid else None for points in scores.sums)
        kept = scores.valid - 2 * spec.trim
        if kept <= 0:
            return Outcome(count=counted, means=means)
        points = sum(scores.sums) - sum(scores.highest) - sum(scores.lowest)
        score = Fraction(points, kept * (len(spec.criteria) if spec.averaged else 1))
        return Outcome(count=counted, score=score, points=points, means=means)
    given = tuple(
        grade(dict(zip(scale, line.grades, strict=True)), bases, grading).grade if grading else ""
        for line, bases in zip(counted.lines, counted.bases, strict=True)
    )
    return Outcome(
        count=counted,
        grade=given[-1] if spec.overall or not spec.criteria else "",
        line_grades=given,
        score=_worth(spec, reduce(add, counted.lines[_deciding(spec)])),
        means=tuple(_worth(spec, line) for line in counted.lines[: len(spec.criteria)]) if spec.points else (),
    )


def _deciding(spec: BallotSpec) -> slice:
    """The lines by which a subject is ranked: the overall grade, or else all together."""
    return slice(-1, None) if spec.overall else slice(None)


def _worth(spec: BallotSpec, line: QuestionCount) -> Fraction | None:
    if not spec.points or not any(line.grades):
        return None
    return Fraction(sum(worth * times for worth, times in zip(spec.points, line.grades, strict=True)), sum(line.grades))


def _placed(
    spec: BallotSpec, outcomes: list[Outcome], scale: Sequence[str], grading: GradingRule | None
) -> list[Outcome]:
    outcomes = [_after_veto(spec, outcome, scale, grading) for outcome in outcomes]
    if not spec.has_ranks:
        return outcomes
    merits = [_merit(spec, outcome, scale, grading) for outcome in outcomes]
    places, last = ranks(merits), fill_last(merits, spec.last)
    eligible = [
        merit if _has_majority(spec, o.count) and not o.vetoed_by else None
        for merit, o in zip(merits, outcomes, strict=True)
    ]
    chosen = fill_seats(eligible, spec.seats or (len(outcomes) if spec.majority else 0))
    texts = score_texts([outcome.score for outcome in outcomes], band_edges(spec.bands))
    return [
        replace(
            outcome,
            grade=band_of(outcome.score, spec.bands, spec.top_score)
            if spec.bands and not outcome.vetoed_by
            else outcome.grade,
            score_text=texts[index] if spec.has_score else "",
            rank=places[index],
            tied=places[index] is not None and places.count(places[index]) > 1,
            chosen=chosen[index],
            last=last[index],
        )
        for index, outcome in enumerate(outcomes)
    ]


def worst_grade(spec: BallotSpec, scale: Sequence[str], grading: GradingRule | None) -> str:
    """The worst that the bands, or else the rule, can give; "" without either."""
    if spec.bands:
        return min(spec.bands, key=lambda band: band.start or 0).grade
    if grading is None:
        return ""
    given = [*(step.grade for step in grading.steps), grading.otherwise]
    return max(given, key=scale.index) if set(given) <= set(scale) else grading.otherwise


def _after_veto(spec: BallotSpec, outcome: Outcome, scale: Sequence[str], grading: GradingRule | None) -> Outcome:
    if (veto := spec.veto) is None:
        return outcome
    place = spec.line_names.index(veto.criterion)
    if not veto.threshold.met(outcome.count.lines[place].grades[-1], outcome.count.bases[place][veto.threshold.base]):
        return outcome
    return replace(outcome, grade=worst_grade(spec, scale, grading), vetoed_by=veto.criterion)


def _has_majority(spec: BallotSpec, counted: SubjectCount) -> bool:
    majority = spec.majority
    return majority is None or majority.met(counted.lines[0].grades[0], counted.bases[0][majority.base])


def _merit(spec: BallotSpec, outcome: Outcome, scale: Sequence[str], grading: GradingRule | None) -> Any:
    """What is ranked: the score, the votes in favour, or the grade and within it the share of votes for that grade.

    Within the worst grade a larger share is worse. Without a grade of the scale it is the share of the best one.
    """
    if spec.has_score:
        return outcome.score
    line = reduce(add, outcome.count.lines[_deciding(spec)])
    if not any(line.grades):
        return None
    if spec.is_election:
        return line.grades[0]
    base = sum(bases[grading.base if grading else "returned"] for bases in outcome.count.bases[_deciding(spec)])
    given = [*(step.grade for step in grading.steps), grading.otherwise] if grading and outcome.grade else [""]
    if not set(given) <= set(scale):
        return -given.index(outcome.grade), Fraction(line.grades[0], base)
    place = scale.index(outcome.grade)
    return -place, Fraction(line.grades[place], base) * (-1 if place == len(scale) - 1 else 1)
