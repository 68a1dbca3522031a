"""How lines of ballots are counted, and which grade follows. Pages, papers, files and the verifier all use this module.

It imports only the standard library, because the verifier contains a copy. Terms:
    returned 收回   ballots that came back; each has one line a question
    void 废票       a ballot of which all lines are invalid; the others are 有效票
    invalid 无效    invalid lines of one question, those of void ballots included
    abstain 弃权    blank lines of one question, where the rules take a blank line as an abstention
    recused 回避    people who must leave this question's line blank because it is about themselves
For every question: grades + abstain + invalid = returned.

The code of a line is the index of the grade in the scale, ABSTAIN or INVALID.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from math import ceil, floor
from typing import Any, Literal, get_args

Operator = Literal[">", ">="]
Base = Literal["returned", "valid", "marks", "present", "due", "members"]
BASES: tuple[Base, ...] = get_args(Base)
ABSTAIN, INVALID = -1, -2


class CountsMismatchError(ValueError):
    """The counts contradict each other, or a grade or base that the rule needs is missing."""


@dataclass(frozen=True, slots=True)
class QuestionCount:
    """Lines of one question: by grade in the order of the scale, blank, invalid."""

    grades: tuple[int, ...]
    abstain: int
    invalid: int

    @property
    def total(self) -> int:
        return sum(self.grades) + self.abstain + self.invalid

    def __add__(self, other: "QuestionCount") -> "QuestionCount":
        """Raises ValueError when the scales differ in length."""
        grades = tuple(a + b for a, b in zip(self.grades, other.grades, strict=True))
        return QuestionCount(grades, self.abstain + other.abstain, self.invalid + other.invalid)


def count(codes: Iterable[int], scale: int) -> QuestionCount:
    """Count the codes of one question. `scale`: number of grades. Raises ValueError for an unknown code."""
    return count_from(Counter(codes), scale)


def count_from(tally: Mapping[int, int], scale: int) -> QuestionCount:
    """The same from the number of lines by code."""
    unknown = set(tally) - {*range(scale), ABSTAIN, INVALID}
    if unknown:
        raise ValueError(f"codes that are on no ballot: {sorted(unknown)}")
    grades = tuple(tally.get(place, 0) for place in range(scale))
    return QuestionCount(grades, tally.get(ABSTAIN, 0), tally.get(INVALID, 0))


def bases_of(
    counted: QuestionCount,
    *,
    due: int,
    present: int,
    members: int = 0,
    recused: int = 0,
    recused_absent: int = 0,
    blank_is: str = "abstain",
) -> dict[Base, int]:
    """The bases of which a percentage for this question can be taken.

    returned  lines of all returned ballots
    valid     lines that are not invalid
    marks     lines with a grade
    due, present, members (全体组成人员; 0: as many as are due)  people

    The `recused` belong to no base: they are subtracted from the people, those who came (all but `recused_absent`) also
    from those present, and as many blank lines from the ballots. As the vote is secret, they may have marked a grade
    all the same: no base is smaller than `marks`.
    """
    came = max(recused - recused_absent, 0)
    blank = min(came, counted.abstain if blank_is == "abstain" else counted.invalid)
    valid, marks = counted.total - counted.invalid, sum(counted.grades)
    return {
        "returned": counted.total - blank,
        "valid": valid - blank if blank_is == "abstain" else valid,
        "marks": marks,
        "present": max(present - came, marks),
        "due": max(due - recused, marks),
        "members": max((members or due) - recused, marks),
    }


@dataclass(frozen=True, slots=True)
class Threshold:
    """A share of a base that must be reached (>=) or exceeded (>)."""

    op: Operator
    share: Fraction
    base: Base

    def met(self, count: int, of: int) -> bool:
        """Whether `count` out of `of` passes; never for an empty base."""
        if of <= 0:
            return False
        return Fraction(count, of) > self.share if self.op == ">" else Fraction(count, of) >= self.share

    def fewest(self, of: int) -> int:
        """The smallest count that passes; more than `of` if none does."""
        edge = self.share * of
        return floor(edge) + 1 if self.op == ">" or of <= 0 else ceil(edge)

    @classmethod
    def of(cls, facts: Mapping[str, Any]) -> "Threshold":
        """Raises KeyError, TypeError or ValueError for invalid facts."""
        if facts["op"] not in get_args(Operator) or facts["base"] not in BASES:
            raise ValueError("no such comparison or base")
        return cls(facts["op"], Fraction(facts["share"]), facts["base"])


@dataclass(frozen=True, slots=True)
class GradingStep:
    """A grade is given when the ballots for any grade in `counts`, together, pass the threshold."""

    grade: str
    counts: tuple[str, ...]
    threshold: Threshold


@dataclass(frozen=True, slots=True)
class GradingRule:
    """The first step that passes gives the grade; if none does, it is `otherwise`.

    A rule with neither gives the grade with most votes, and no grade where several have as many.
    """

    base: Base
    steps: tuple[GradingStep, ...]
    otherwise: str

    @property
    def by_most_votes(self) -> bool:
        return not self.steps and not self.otherwise

    @classmethod
    def of(cls, facts: Mapping[str, Any]) -> "GradingRule":
        """From the JSON of a plan, a ballot book or a sheet of totals. Raises KeyError, TypeError or ValueError."""
        base = facts["base"]
        steps = (
            GradingStep(step["grade"], tuple(step["counts"]), Threshold.of({**step, "base": base}))
            for step in facts["steps"]
        )
        return cls(base, tuple(steps), facts["otherwise"])

    def as_facts(self) -> dict[str, Any]:
        steps = [
            {"grade": s.grade, "counts": list(s.counts), "op": s.threshold.op, "share": str(s.threshold.share)}
            for s in self.steps
        ]
        return {"base": self.base, "steps": steps, "otherwise": self.otherwise}


BY_MOST_VOTES = GradingRule("returned", (), "")


@dataclass(frozen=True, slots=True)
class Asked:
    """One step of the rule that was evaluated: did `count` out of `of` pass the threshold?"""

    step: GradingStep
    count: int
    of: int
    met: bool

    @property
    def threshold(self) -> Threshold:
        return self.step.threshold

    @property
    def share(self) -> Fraction | None:
        """The exact share; None when the base is empty."""
        return Fraction(self.count, self.of) if self.of else None

    @property
    def percent(self) -> str:
        """The share in per cent, e.g. "50.01"; see `percent`."""
        return percent(self.count, self.of, (self.threshold.share,))


@dataclass(frozen=True, slots=True)
class Verdict:
    """The grade that the rule gives, and the steps that were evaluated."""

    grade: str
    asked: tuple[Asked, ...]
    rule: GradingRule

    @property
    def decided_by(self) -> Asked | None:
        """The step that gave the grade; None when `otherwise` applies."""
        return next((asked for asked in self.asked if asked.met), None)


def grade(counts: Mapping[str, int], bases: Mapping[Base, int], rule: GradingRule) -> Verdict:
    """Apply the rule to one question. `counts`: marks by grade; `bases`: from `bases_of`.

    Raises CountsMismatchError for a negative count, a missing grade or base, or more marks than the base.
    """
    if any(count < 0 for count in counts.values()):
        raise CountsMismatchError("a count is negative")
    if rule.base not in bases:
        raise CountsMismatchError(f"the size of the base {rule.base!r} is not given")
    of = bases[rule.base]
    if sum(counts.values()) > of:
        raise CountsMismatchError(f"{sum(counts.values())} marks are more than the base {of}")
    if rule.by_most_votes:
        leading = with_most_votes(counts)
        return Verdict(leading[0] if len(leading) == 1 else "", (), rule)
    asked: list[Asked] = []
    for step in rule.steps:
        count = _sum_of(counts, step.counts)
        asked.append(Asked(step, count, of, step.threshold.met(count, of)))
        if asked[-1].met:
            return Verdict(step.grade, tuple(asked), rule)
    return Verdict(rule.otherwise, tuple(asked), rule)


def with_most_votes(counts: Mapping[str, int]) -> list[str]:
    """Return the grades that lead; none if nobody gave a grade."""
    most = max(counts.values(), default=0)
    return [name for name, votes in counts.items() if votes == most > 0]


def _sum_of(counts: Mapping[str, int], grades: Sequence[str]) -> int:
    missing = [name for name in grades if name not in counts]
    if missing:
        raise CountsMismatchError(f"no count is given for {', '.join(missing)}")
    return sum(counts[name] for name in grades)


def percent(count: int, of: int, edges: Iterable[Fraction] = (), digits: int = 1) -> str:
    """`count` out of `of` in per cent, rounded half up; "—" for an empty base.

    Digits are added until the rounded figure is on the same side of 0 %, 50 %, 100 % and every edge as the exact one: a
    share just under one half is never written "50.0".
    """
    if of <= 0:
        return "—"
    exact = Fraction(100 * count, of)
    limits = {100 * edge for edge in (*edges, Fraction(0), Fraction(1, 2), Fraction(1))} - {exact}
    while True:
        scaled = (exact * 10**digits + Fraction(1, 2)).__floor__()
        rounded = Fraction(scaled, 10**digits)
        if all(rounded != edge and (rounded > edge) == (exact > edge) for edge in limits):
            break
        digits += 1
    integer, fraction = divmod(scaled, 10**digits)
    return f"{integer}.{fraction:0{digits}d}" if digits else str(integer)


def edges_of(rule: GradingRule | None) -> tuple[Fraction, ...]:
    """The thresholds of a rule, for `percent`."""
    return tuple({step.threshold.share for step in rule.steps}) if rule else ()


def result_facts(
    vote: Mapping[str, Any], recused: int, counted: QuestionCount, *, recused_absent: int = 0
) -> dict[str, Any]:
    """The result of one question as ballot book and sheet contain it. `vote`: what they contain about the whole vote.

    Without a grading rule the base is the ballots returned, and the grade is empty.
    Raises KeyError, TypeError or ValueError for an invalid `vote`.
    """
    rules = vote["rules"]
    bases = bases_of(
        counted,
        due=vote["due"],
        present=vote["present"],
        members=rules["members"],
        recused=0 if rules["recused_count"] else recused,
        recused_absent=recused_absent,
        blank_is=rules["blank_is"],
    )
    rule, scale = GradingRule.of(rules["grading"]) if rules["grading"] else None, vote["scale"]
    of = bases[rule.base if rule else "returned"]
    return {
        "recused": recused,
        "recused_absent": recused_absent,
        "grades": list(counted.grades),
        "abstain": counted.abstain,
        "invalid": counted.invalid,
        "bases": bases,
        "base": of,
        "percent": [percent(number, of, edges_of(rule)) for number in counted.grades],
        "grade": grade(dict(zip(scale, counted.grades, strict=True)), bases, rule).grade if rule else "",
    }
