"""Keeps an appraisal's totals from revealing one or two private results, unless the office has said that they may.

Whoever gets the average of those who reported can work it out from their own total, and subtract the public results.
"""

from documents.statements.unnamed import FEWEST_UNNAMED
from evaluation.outcomes.appraisal.errors import RevealsResults
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.rules import PUBLIC_RESULT, RESULT

MAY_BE_KNOWN = "may_be_known"  # a key of `Appraisal.decisions`


def revealed_mandates(appraisal: Appraisal) -> list[int]:
    """Return the mandates whose private results are in the average, if they are too few to hide one another."""
    rows = appraisal.deputy_appraisals
    if appraisal.scheme.without_turn != "average" or not rows.filter(averaged=True).exists():
        return []
    reported = rows.filter(averaged=False, unreported="", scores__has_key=RESULT)
    private = reported.exclude(scores__has_key=PUBLIC_RESULT).order_by("mandate").values_list("mandate", flat=True)
    mandates = list(private[:FEWEST_UNNAMED])
    return mandates if len(mandates) < FEWEST_UNNAMED else []


def awaits_choice(appraisal: Appraisal) -> bool:
    """Return whether the totals would reveal a result of which the office has not said that it may be known."""
    return not set(revealed_mandates(appraisal)) <= set(appraisal.decisions.get(MAY_BE_KNOWN, ()))


def check_disclosure(appraisal: Appraisal, *, readers_may_know: bool) -> dict[str, int]:
    """Store the office's consent if it is needed, and return it as facts for the log. Raises RevealsResults."""
    if not awaits_choice(appraisal):
        return {}
    if not readers_may_know:
        raise RevealsResults
    mandates = appraisal.decisions[MAY_BE_KNOWN] = revealed_mandates(appraisal)
    appraisal.save(update_fields=["decisions"])
    return {"revealed": len(mandates)}
