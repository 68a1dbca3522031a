"""The totals of a vote that was counted by hand: whether they add up, and which grades follow.

Pure, and knows nobody: a row is a place in a table. The invariants are those of `counting`, the grades those of
`rules`.
"""

from dataclasses import dataclass, replace
from typing import Any

from voting.count.counting import ChannelFigures, Discrepancy, excess_choices, reconcile
from voting.count.kinds import PLAIN_BALLOT, BallotSpec
from voting.count.outcomes import Outcome, ScoreCount, SubjectCount, decide, subject_counts
from voting.count.rules import GradingRule, QuestionCount, Threshold, result_facts

NO_QUORUM = "present>=quorum"
INVALID_OVER_RETURNED = "invalid<=returned"
VOID_BALLOTS_NOT_IN_ROW = "invalid<=invalid rows"
INVALID_ROW_ON_VALID_BALLOT = "invalid rows<=invalid"
WRONG_SHAPE = "figures=figures of the ballot"
POINTS_OVER_MAXIMUM = "points<=maximum*valid"
DROPPED_MISCOUNTED = "dropped=trim"
DROPPED_IMPOSSIBLE = "lowest<=kept<=highest"


@dataclass(frozen=True, slots=True, kw_only=True)
class TotalsRules:
    """As `voting.specs.VoteRules`, and the quorum; None: nobody asks for one."""

    grades: tuple[str, ...]
    grading: GradingRule | None = None
    quorum: Threshold | None = None
    fewest_present: int = 0  # whatever the quorum
    k: int = 0
    blank_is: str = "abstain"
    void_scope: str = "row"
    members: int = 0
    recused_count: bool = False
    ballot: BallotSpec = PLAIN_BALLOT


@dataclass(frozen=True, slots=True)
class TotalsRow:
    """One row as the sheet has it. `recused`: as in `voting.count.rules.bases_of`."""

    grades: tuple[int, ...]
    blank: int = 0
    invalid: int = 0
    recused: int = 0
    recused_absent: int = 0

    def counted(self, blank_is: str) -> QuestionCount:
        if blank_is == "invalid":
            return QuestionCount(self.grades, 0, self.blank + self.invalid)
        return QuestionCount(self.grades, self.blank, self.invalid)


@dataclass(frozen=True, slots=True, kw_only=True)
class SheetTotals:
    """All figures of a sheet; none is negative. `invalid`: ballots that are invalid as a whole.

    `rows`: for each subject, one for each of `BallotSpec.line_names`. A ballot of scores has `scores` instead, one for
    each subject, whose `abstain` counts the ballots that left it blank.
    """

    due: int
    present: int
    issued: int
    returned: int
    invalid: int
    rows: tuple[TotalsRow, ...] = ()
    scores: tuple[ScoreCount, ...] = ()

    @property
    def ballots(self) -> ChannelFigures:
        return ChannelFigures("", self.issued, self.returned, self.returned - self.invalid, self.invalid)


def check_totals(totals: SheetTotals, rules: TotalsRules) -> list[Discrepancy]:
    """Every rule that the figures break. `Discrepancy.question` counts the rows, or the scores, from 1."""
    if wrong := _wrong_shape(totals, rules):
        return wrong
    scored = [TotalsRow((scores.valid,), scores.abstain, scores.invalid) for scores in totals.scores]
    rows = {number: row.counted(rules.blank_is) for number, row in enumerate(scored or totals.rows, start=1)}
    discrepancies = reconcile(
        due=totals.due, present=totals.present, channels=[totals.ballots], questions=rows, k=rules.k
    )
    fewest = max(rules.quorum.fewest(totals.due) if rules.quorum else 0, rules.fewest_present)
    if totals.present < fewest:
        discrepancies.append(Discrepancy(NO_QUORUM, totals.present, fewest))
    if totals.invalid > totals.returned:
        return [*discrepancies, Discrepancy(INVALID_OVER_RETURNED, totals.invalid, totals.returned)]
    for number, row in rows.items():
        if row.invalid < totals.invalid:
            discrepancies.append(Discrepancy(VOID_BALLOTS_NOT_IN_ROW, row.invalid, totals.invalid, question=number))
        elif row.invalid > totals.invalid and rules.void_scope == "ballot":
            discrepancies.append(Discrepancy(INVALID_ROW_ON_VALID_BALLOT, row.invalid, totals.invalid, question=number))
    for number, scores in enumerate(totals.scores, start=1):
        discrepancies += [replace(wrong, question=number) for wrong in _impossible_scores(scores, rules.ballot)]
    in_favour = sum(sum(row.grades[:1]) for row in totals.rows)
    return discrepancies + excess_choices(rules.ballot, in_favour, totals.ballots.valid)


def _wrong_shape(totals: SheetTotals, rules: TotalsRules) -> list[Discrepancy]:
    spec = rules.ballot
    if spec.is_scored:
        sizes = [(len(totals.rows), 0), *((len(scores.sums), len(spec.criteria)) for scores in totals.scores)]
    else:
        sizes = [(len(totals.scores), 0), (len(totals.rows) % len(spec.line_names), 0)]
    return [Discrepancy(WRONG_SHAPE, given, needed) for given, needed in sizes if given != needed][:1]


def _impossible_scores(scores: ScoreCount, spec: BallotSpec) -> list[Discrepancy]:
    over = [
        Discrepancy(POINTS_OVER_MAXIMUM, points, maximum * scores.valid)
        for points, maximum in zip(scores.sums, spec.maxima, strict=True)
        if points > maximum * scores.valid
    ]
    dropped = min(spec.trim, scores.valid)
    miscounted = [len(totals) for totals in (scores.highest, scores.lowest) if len(totals) != dropped]
    if over or miscounted or not dropped:
        return over + [Discrepancy(DROPPED_MISCOUNTED, given, dropped) for given in miscounted[:1]]
    highest, lowest, points = sorted(scores.highest), sorted(scores.lowest), sum(scores.sums)
    if (top := max(highest[-1], lowest[-1])) > sum(spec.maxima):
        return [Discrepancy(POINTS_OVER_MAXIMUM, top, sum(spec.maxima))]
    kept = scores.valid - 2 * dropped
    shared = max(-kept, 0)  # in a small hall the same totals are among the highest and the lowest
    ends = sum(lowest) + sum(highest[shared:])
    least, most = ends + max(kept, 0) * lowest[-1], ends + max(kept, 0) * highest[0]
    in_order = lowest[dropped - shared :] == highest[:shared] if shared else lowest[-1] <= highest[0]
    if in_order and least <= points <= most:
        return []
    return [Discrepancy(DROPPED_IMPOSSIBLE, points, least if points < least else most)]


def choice_row(in_favour: int, *, returned: int, invalid: int = 0, blank: int = 0) -> TotalsRow:
    """The row of a "choose" ballot whose sheet gives only the votes in favour. `blank`: ballots without any mark."""
    return TotalsRow((in_favour, max(returned - invalid - blank - in_favour, 0)), blank, invalid)


def count_totals(totals: SheetTotals, rules: TotalsRules) -> list[SubjectCount]:
    """Of totals that passed `check_totals`: for `voting.count.outcomes.together` and `weigh`."""
    if not rules.ballot.is_scored:
        lines = [row.counted(rules.blank_is) for row in totals.rows]
        return subject_counts(rules.ballot, lines, [result["bases"] for result in grade_totals(totals, rules)])
    if rules.blank_is == "invalid":
        return [SubjectCount(scores=replace(s, abstain=0, invalid=s.abstain + s.invalid)) for s in totals.scores]
    return [SubjectCount(scores=scores) for scores in totals.scores]


def decide_totals(totals: SheetTotals, rules: TotalsRules) -> list[Outcome]:
    """The result of each subject, for totals that passed `check_totals`."""
    return decide(rules.ballot, count_totals(totals, rules), scale=rules.grades, grading=rules.grading)


def grade_totals(totals: SheetTotals, rules: TotalsRules) -> list[dict[str, Any]]:
    """`voting.count.rules.result_facts` of each row, for totals that passed `check_totals`."""
    vote = {
        "due": totals.due,
        "present": totals.present,
        "scale": rules.grades,
        "rules": {
            "members": rules.members,
            "recused_count": rules.recused_count,
            "blank_is": rules.blank_is,
            "grading": rules.grading.as_facts() if rules.grading else None,
        },
    }
    return [
        result_facts(vote, row.recused, row.counted(rules.blank_is), recused_absent=row.recused_absent)
        for row in totals.rows
    ]
