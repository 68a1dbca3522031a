"""Builds the diversity rule's input from voter representatives."""

from collections.abc import Iterable

from evaluation.base.roster.diversity import Voter, age_band
from evaluation.base.roster.models import VoterRep


def voters_for_diversity(reps: Iterable[VoterRep], *, year: int) -> list[Voter]:
    """For `diversity.choose` and `diversity.diversity`; keys are those of the representatives, ages those of `year`."""
    return [
        Voter(key=rep.pk, village=rep.village, trade=rep.trade, age=age_band(rep.birth_month, year), sex=rep.sex)
        for rep in reps
    ]
