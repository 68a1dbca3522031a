"""The office's wording of what was raised. Rectification keeps it."""

from collections.abc import Callable

from evaluation.base.core.texts import bare
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.hooks import OFFICE_WORDINGS


def in_office_words(assessment: Assessment) -> Callable[[str], str]:
    """Turns words that were raised into the office's; others stay as they are."""
    known = {bare(said): words for source in OFFICE_WORDINGS.values() for said, words in source(assessment).items()}
    return lambda said: known.get(bare(said), said)
