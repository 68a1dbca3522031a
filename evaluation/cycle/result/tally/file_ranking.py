"""Scores, ranks and seats for the tables of `count_votes`, by the rules of `voting.count.scoring`."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from fractions import Fraction
from typing import Any

from django.utils.translation import gettext as _

from evaluation.base.table_reader.findings import Findings
from evaluation.cycle.plan.ballots.words import number_text
from evaluation.cycle.result.sheets.score_ballots import ScoredRow
from evaluation.cycle.result.sheets.totals_file import TotalsList
from evaluation.cycle.result.tally.file_grading import GradedRow
from voting.count.scoring import (
    fill_seats,
    mean,
    ranks,
    rounded,
    score_texts,
    trimmed,
    weighted_mean,
)

PER_CENT = 100
IN_FAVOUR = ("赞成", "同意")
Result = dict[str, Any]
"""A row of `count_votes --json`."""


def rank_scores(
    rows: Sequence[ScoredRow], *, trim: int, weights: Mapping[str, Fraction], seats: int, findings: Findings
) -> list[Result]:
    """One for each subject, in the order of the file. Without `weights` all totals that are kept count alike."""
    if weights and not _check_weights({row.group for row in rows}, weights, findings):
        return []
    subjects: dict[str, list[ScoredRow]] = defaultdict(list)
    for row in rows:
        subjects[row.subject].append(row)
    scores = [_score(own, trim, weights, findings) for own in subjects.values()]
    results = []
    for (name, own), score, text in zip(subjects.items(), scores, score_texts(scores), strict=True):
        invalid = sum(row.is_invalid for row in own)
        blank = sum(row.total is None for row in own) - invalid
        shown = None if score is None else float(rounded(score))
        results.append({**asdict(GradedRow(name, {}, blank, invalid, None)), "score": shown})
        if len(text.partition(".")[2]) > len("00"):
            reason = _("%(name)s has %(score)s. Another score rounds to the same; ranks follow the exact scores.")
            findings.warn("refused", own[0].row, reason=reason % {"name": name, "score": text})
    return _placed(results, scores, seats)


def _score(rows: list[ScoredRow], trim: int, weights: Mapping[str, Fraction], findings: Findings) -> Fraction | None:
    totals: dict[str, list[Fraction]] = {group: [] for group in weights}
    for row in rows:
        if row.total is not None:
            totals.setdefault(row.group, []).append(row.total)
    kept = {group: trimmed(own, trim) for group, own in totals.items()}
    for group in (group for group, own in kept.items() if not own):
        name = f"{rows[0].subject}（{group}）" if group else rows[0].subject
        reason = _(
            "%(name)s has %(count)s valid scores, but at least %(fewest)s are needed. Check the rows and options."
        )
        about = {"name": name, "count": len(totals[group]), "fewest": 2 * trim + 1}
        findings.error("refused", rows[0].row, reason=reason % about)
    if weights:
        return weighted_mean({group: mean(own) for group, own in kept.items()}, weights)
    return mean([total for own in kept.values() for total in own])


def _check_weights(groups: set[str], weights: Mapping[str, Fraction], findings: Findings) -> bool:
    """Whether they name the sheet's groups. They are proportions, so a sum that misses 100 is only remarked on."""
    if "" in groups:
        findings.error("refused", 0, reason=_("Weights need a column 类别."))
        return False
    for group in sorted(groups - weights.keys()):
        findings.error("refused", 0, reason=_("The group “%s” has ballots but no weight. Add it to --weights.") % group)
    for group in sorted(weights.keys() - groups):
        findings.error("refused", 0, reason=_("The group “%s” has a weight but no ballots. Check its name.") % group)
    fits, whole = groups == weights.keys(), sum(weights.values())
    if fits and whole > PER_CENT / 2 and whole != PER_CENT:
        reason = _("The weights add up to %s, not 100. They are taken as proportions.") % number_text(whole)
        findings.warn("refused", 0, reason=reason)
    return fits


def rank_votes(listed: TotalsList, rows: Sequence[GradedRow], seats: int, findings: Findings) -> list[Result]:
    """By the votes in favour."""
    if listed.grades[0] not in IN_FAVOUR:
        findings.error("refused", listed.row, reason=_("Seats need a column 赞成, before any column 反对."))
        return []
    return _placed([asdict(row) for row in rows], [row.counts[listed.grades[0]] for row in rows], seats)


def _placed(results: list[Result], merits: Sequence[Any], seats: int) -> list[Result]:
    places = zip(results, ranks(merits), fill_seats(merits, seats), strict=True)
    return [{**result, "rank": rank, **({"chosen": chosen} if seats else {})} for result, rank, chosen in places]
