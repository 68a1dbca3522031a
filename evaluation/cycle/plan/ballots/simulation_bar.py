"""The bar of the simulator: votes side by side, and where the thresholds of the rule lie. Lengths are per cent."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from evaluation.base.core.drawings.patterns import ABSTAINED, INVALID, patterns_of
from evaluation.base.core.rounding import figure_text
from evaluation.cycle.plan.ballots.share_words import share_words
from evaluation.cycle.plan.ballots.simulation import Trial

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
