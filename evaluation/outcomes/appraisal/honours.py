"""Whom a quota proposes for an honour (先进推荐): the best N or N%. People choose; see `commending`."""

from collections.abc import Collection, Sequence
from decimal import Decimal

from evaluation.base.core.rounding import half_up
from evaluation.outcomes.appraisal.models import Appraisal, DeputyAppraisal
from evaluation.outcomes.appraisal.rules import POOR_RESULT, RECORDS, Scheme, best_of
from evaluation.outcomes.appraisal.states import COMMENDED, Honour
from evaluation.outcomes.points.rules import band_of


def award(appraisal: Appraisal, rows: Sequence[DeputyAppraisal], left: Collection[int]) -> None:
    """Set each row's place under the quota, without saving. The mandates in `left` take no place.

    Totals that tie for the last place get their second decimal if that tells them apart.
    """
    scheme = appraisal.scheme
    places = scheme.places(sum(bool(row.veto) or not row.exempt for row in rows))
    scores = {
        row.mandate_id: score
        for row in rows
        if places and (score := _standing(scheme, row)) is not None and row.mandate_id not in left
    }
    certain, tied = best_of(scores, places)
    if scheme.quota_by == "total":
        finer = [(row, _to_hundredths(scheme, row, scores[row.mandate_id])) for row in rows if row.mandate_id in tied]
        if len({total for _row, total in finer}) > 1:
            for row, total in finer:
                row.total = scores[row.mandate_id] = total
            certain, tied = best_of(scores, places)
    for row in rows:
        if row.mandate_id in certain:
            row.honour = Honour.WITHIN
        elif row.mandate_id in tied:
            row.honour = Honour.TIED


def passed_over(scheme: Scheme, rows: Sequence[DeputyAppraisal]) -> list[DeputyAppraisal]:
    """Return those who took no place although they did as well as somebody who did."""
    scored = [(row, score) for row in rows if (score := _standing(scheme, row)) is not None]
    last = min((score for row, score in scored if row.honour in COMMENDED), default=None)
    return [row for row, score in scored if last is not None and score >= last and not row.honour]


def _standing(scheme: Scheme, row: DeputyAppraisal) -> Decimal | None:
    """The score by which the quota goes; None if the year rules out an honour."""
    if row.total is None or row.talk or row.is_poor or POOR_RESULT in row.scores:
        return None
    return Decimal(row.scores.get(RECORDS, 0)) if scheme.quota_by == "points" else row.total


def _to_hundredths(scheme: Scheme, row: DeputyAppraisal, total: Decimal) -> Decimal:
    """A total is never rounded into another band."""
    scores = {key: Decimal(score) for key, score in row.scores.items() if scheme.weighs(key)}
    finer = half_up(scheme.exact_total(scores), 2)
    return finer if band_of(scheme.bands, finer) == band_of(scheme.bands, total) else total
