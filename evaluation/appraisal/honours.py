"""Honours by quota (先进推荐): the best N or N%, with a tie at the line left to the office."""

from collections.abc import Collection, Sequence
from decimal import Decimal

from evaluation.appraisal.models import Appraisal, DeputyAppraisal
from evaluation.appraisal.rules import RECORDS, best_of
from evaluation.appraisal.states import Honour


def award(appraisal: Appraisal, rows: Sequence[DeputyAppraisal], left: Collection[int]) -> None:
    """Set each row's honour and the appraisal's line, without saving. The mandates in `left` take no place.

    The office's choice holds only while the same deputies tie for as many places.
    """
    scheme = appraisal.scheme
    places = scheme.places(sum(bool(row.veto) or not row.exempt for row in rows))
    scores = {
        row.mandate_id: Decimal(row.scores.get(RECORDS, 0)) if scheme.quota_by == "points" else row.total
        for row in rows
        if places and row.total is not None and not (row.talk or row.is_poor or row.mandate_id in left)
    }
    certain, tied = best_of(scores, places)
    line = {"among": sorted(tied), "places": places - len(certain)} if tied else None
    if line != appraisal.decisions.get("line"):
        appraisal.decisions |= {"line": line, "tie": {}}
    for row in rows:
        if row.mandate_id in certain:
            row.honour = Honour.WITHIN
        elif row.mandate_id in tied:
            row.honour = appraisal.decisions["tie"].get(str(row.mandate_id), Honour.TIED)
