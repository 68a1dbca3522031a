"""How a subject stands after a vote with criteria, scores, ranks or seats. It is stored with the result, and whole in
itself: no rule is needed to read it. No database.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Any

from evaluation.cycle.plan.parameters import Rules
from voting.count.outcomes import Outcome
from voting.count.scoring import decimal_text, rounded

NO_FIGURE = "—"


@dataclass(frozen=True, slots=True)
class CountedLine:
    """The votes on one criterion, in the order of the scale. `name` is "" on a ballot without criteria."""

    name: str
    counts: list[int]
    abstained: int
    invalid: int
    grade: str
    base: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """As `voting.count.outcomes.Outcome`, with figures as they are printed.

    lines      none on a ballot of scores, whose `scored` ballots gave one
    deciding   the line that is ranked: the overall grade, or else all lines together
    per_mille  the score as a share of the highest possible
    means      name and mean of each criterion; `groups`: name and score of each weighted group
    seats      as on the ballot; `by_majority`: votes in favour had to reach one
    run_offs   the votes in favour in each run-off
    """

    kind: str
    scale: list[str]
    lines: list[CountedLine]
    deciding: CountedLine
    scored: int
    grade: str
    score: str
    per_mille: int
    means: list[list[str]]
    groups: list[list[str]]
    rank: int | None
    tied: bool
    chosen: bool | None
    last: bool | None
    seats: int
    last_places: int
    by_majority: bool
    run_offs: list[int]
    is_withheld: bool = False  # too few marks stand behind its figures
    vetoed_by: str = ""  # the criterion

    @property
    def is_election(self) -> bool:
        return self.kind in ("for_against", "choose")

    @property
    def is_summed(self) -> bool:
        """Whether `counts` are those of several criteria together, and so more than there were ballots."""
        return bool(self.lines) and self.deciding.counts != self.lines[-1].counts

    @property
    def counts(self) -> dict[str, int]:
        return dict(zip(self.scale, self.deciding.counts, strict=True))

    @property
    def per_cent(self) -> Decimal:
        """The score out of 100, to one decimal."""
        return Decimal(self.per_mille) / 10

    def unplaced(self) -> Standing:
        """Of one group among several: its figures decide nothing by themselves."""
        lines = [replace(line, grade="") for line in self.lines]
        bare = replace(self, lines=lines, grade="", rank=None, tied=False, chosen=False, last=False)
        return replace(bare, seats=0, last_places=0, by_majority=False, vetoed_by="")

    def withheld(self) -> Standing:
        """Only how many gave a mark, and how many did not."""
        lines = [replace(line, counts=[0] * len(line.counts), grade="") for line in (*self.lines, self.deciding)]
        means = [[name, NO_FIGURE] for name, _mean in self.means]
        bare = replace(self, lines=lines[:-1], deciding=lines[-1], means=means, score=NO_FIGURE, per_mille=0, grade="")
        return replace(bare, rank=None, tied=False, chosen=False, last=False, is_withheld=True, vetoed_by="")

    def as_json(self) -> dict[str, Any]:
        """Results are compared with what earlier releases stored, which had neither of the last two fields."""
        return {
            name: value for name, value in asdict(self).items() if value or name not in ("is_withheld", "vetoed_by")
        }

    @classmethod
    def of(cls, stored: Mapping[str, Any]) -> Standing:
        lines = {"lines": [CountedLine(**line) for line in stored["lines"]]}
        return cls(**{**stored, **lines, "deciding": CountedLine(**stored["deciding"])})


def standing_of(outcome: Outcome, rules: Rules) -> Standing:
    spec, counted, base = rules.ballot, outcome.count, rules.grading.base if rules.grading else "returned"
    grades = outcome.line_grades or ("",) * len(counted.lines)
    lines = [
        CountedLine(name, list(line.grades), line.abstain, line.invalid, grade, bases[base])
        for name, line, bases, grade in zip(spec.line_names, counted.lines, counted.bases, grades, strict=False)
    ]
    if scores := counted.scores:
        deciding = CountedLine("", [], scores.abstain, scores.invalid, "", counted.returned)
    else:
        deciding = _together(lines[-1:] if spec.overall else lines)
    return Standing(
        kind=spec.kind,
        scale=list(rules.marks),
        lines=lines,
        deciding=deciding,
        scored=scores.valid if scores else 0,
        grade=outcome.grade,
        score=outcome.score_text,
        per_mille=int(rounded(outcome.score * 1000 / spec.top_score, 0)) if outcome.score else 0,
        means=[[each.name, _text(mean)] for each, mean in zip(spec.criteria, outcome.means, strict=False)],
        groups=[[name, _text(score)] for name, score in outcome.groups.items()],
        rank=outcome.rank,
        tied=outcome.tied,
        chosen=outcome.chosen,
        last=outcome.last,
        seats=spec.seats,
        last_places=spec.last,
        by_majority=spec.majority is not None,
        run_offs=[],
        vetoed_by=outcome.vetoed_by,
    )


def _together(lines: list[CountedLine]) -> CountedLine:
    counts = [sum(column) for column in zip(*(line.counts for line in lines), strict=True)]
    abstained, invalid, base = (sum(getattr(line, name) for line in lines) for name in ("abstained", "invalid", "base"))
    return CountedLine("", counts, abstained, invalid, "", base)


def _text(figure: Fraction | None) -> str:
    return NO_FIGURE if figure is None else decimal_text(figure)
