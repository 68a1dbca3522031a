"""Tries a plan's grading rule on made-up counts."""

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import accumulate

from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.core.drawings import ABSTAINED, INVALID, patterns_of
from evaluation.base.core.rounding import figure_text
from evaluation.cycle.plan.ballots.words import share_words
from evaluation.cycle.plan.kinds import ResultWarning
from evaluation.cycle.plan.parameters import Rules
from voting.count.rules import Base, QuestionCount, Verdict, bases_of, grade

# -- Simulates a grading rule on sample votes and finds which changes would give another grade.
#
# Counting and grading are those of real votes: `voting.count.rules`.


@dataclass(frozen=True, slots=True)
class Votes:
    """The votes about one deputy, best grade first. Everybody who is present hands in a ballot."""

    grades: Mapping[str, int]
    blank: int
    invalid: int
    due: int

    @property
    def ballots(self) -> int:
        return sum(self.grades.values()) + self.blank + self.invalid

    def moved(self, count: int, givers: Sequence[str | None], taker: str) -> Votes:
        """`count` votes taken from the givers, in their order, for the taker. None: rows without a mark."""
        grades, blank = dict(self.grades), self.blank
        for giver in givers:
            taken = min(count, blank if giver is None else grades[giver])
            count -= taken
            grades[taker] += taken
            if giver is None:
                blank -= taken
            else:
                grades[giver] -= taken
        return replace(self, grades=grades, blank=blank)


@dataclass(frozen=True, slots=True)
class Change:
    """The minimum number of votes that must move to `taker` to change the grade."""

    count: int
    givers: tuple[str | None, ...]
    taker: str
    grade: str


class Trial:
    """Votes under the rules of a plan."""

    def __init__(self, votes: Votes, rules: Rules) -> None:
        self.votes, self.rules = votes, rules

    @cached_property
    def bases(self) -> dict[Base, int]:
        return _bases(self.votes, self.rules)

    @property
    def lacking(self) -> int | None:
        """How many people must be present, where too few are."""
        needed = self.rules.quorum.fewest(self.votes.due)
        return needed if needed > self.votes.ballots else None

    @cached_property
    def verdict(self) -> Verdict | None:
        """None where the plan gives no grade."""
        return grade(self.votes.grades, self.bases, self.rules.grading) if self.rules.grading else None

    @property
    def warnings(self) -> list[ResultWarning]:
        return [warning for warning in self.rules.warnings if warning.applies(self.votes.grades, self.bases)]

    @property
    def changes(self) -> list[Change]:
        """The smallest change that gives a better grade, and the smallest that gives a worse one."""
        if self.verdict is None or self.verdict.rule.by_most_votes:
            return []
        scale = self.rules.scale
        place = scale.index(self.verdict.grade)
        better = [self._smallest(taker, (*scale[scale.index(taker) + 1 :], None)) for taker in reversed(scale[:place])]
        worse = [self._smallest(taker, scale[: scale.index(taker)][::-1]) for taker in scale[place + 1 :]]
        found = [[change for change in changes if change] for changes in (better, worse)]
        return [min(changes, key=lambda change: change.count) for changes in found if changes]

    def _smallest(self, taker: str, givers: Sequence[str | None]) -> Change | None:
        """Binary search, valid because an extra vote for `taker` never moves the result away from that grade."""
        available = [self.votes.blank if giver is None else self.votes.grades[giver] for giver in givers]
        counts = range(1, sum(available) + 1)
        found = bisect_left(counts, True, key=lambda count: self._leads(count, givers, taker))  # noqa: FBT003 - sought
        if found == len(counts):
            return None
        count = counts[found]
        before = [0, *accumulate(available)]
        used = (giver for giver, had, start in zip(givers, available, before, strict=False) if had and start < count)
        return Change(count, tuple(used), taker, self._graded(count, givers, taker))

    def _leads(self, count: int, givers: Sequence[str | None], taker: str) -> bool:
        """Whether moving these votes shifts the grade towards `taker`."""
        place, now = self.rules.scale.index, self.verdict.grade if self.verdict else ""
        then = place(self._graded(count, givers, taker))
        return then < place(now) if place(taker) < place(now) else then > place(now)

    def _graded(self, count: int, givers: Sequence[str | None], taker: str) -> str:
        return self.verdict_of(self.votes.moved(count, givers, taker))

    def verdict_of(self, votes: Votes) -> str:
        """The grade of other votes by the same rule; empty where the plan gives none."""
        rule = self.rules.grading
        return grade(votes.grades, _bases(votes, self.rules), rule).grade if rule else ""


def _bases(votes: Votes, rules: Rules) -> dict[Base, int]:
    abstains = rules.blank_is == "abstain"
    abstained, invalid = (votes.blank, votes.invalid) if abstains else (0, votes.invalid + votes.blank)
    counted = QuestionCount(tuple(votes.grades.values()), abstained, invalid)
    return bases_of(counted, due=votes.due, present=votes.ballots, blank_is=rules.blank_is)


# -- The bar of the simulator: votes side by side, and where the thresholds of the rule lie. Lengths are per cent.


NEAR = 35  # labels of marks closer than this would overlap


@dataclass(frozen=True, slots=True)
class Part:
    pattern: str
    x: float
    width: float


@dataclass(frozen=True, slots=True)
class Mark:
    """A threshold. `row` is the line below the bar that shows its label."""

    x: float
    words: str
    row: int

    @property
    def y(self) -> float:
        """In em."""
        return 4.2 + 1.5 * self.row

    @property
    def anchor(self) -> str:
        return "start" if self.x < NEAR / 2 else "end" if self.x > 100 - NEAR / 2 else "middle"


class VotesBar:
    """All ballots, and those due beyond them where the rule counts them; every base is a beginning of the bar."""

    def __init__(self, trial: Trial) -> None:
        """`height` is in em."""
        votes, rule = trial.votes, trial.rules.grading
        self.of = trial.bases[rule.base] if rule else votes.ballots
        self.whole = max(self.of, votes.ballots, 1)
        counts = [*votes.grades.values(), votes.blank, votes.invalid]
        self.parts: list[Part] = []
        for pattern, count in zip([*patterns_of(len(votes.grades)), ABSTAINED, INVALID], counts, strict=True):
            end = self.parts[-1].x + self.parts[-1].width if self.parts else 0
            self.parts.append(Part(pattern, end, 100 * count / self.whole))
        self.marks: list[Mark] = []
        for share in sorted({step.threshold.share for step in rule.steps} if rule else ()):
            x = float(100 * share * self.of / self.whole)
            row = self.marks[-1].row + 1 if self.marks and x - self.marks[-1].x < NEAR else 0
            facts = {"share": share_words(share), "votes": figure_text(share * self.of, 2)}
            self.marks.append(Mark(x, _("%(share)s (votes: %(votes)s)") % facts, row))
        self.height = max((mark.y + 0.5 for mark in self.marks), default=2.75)
