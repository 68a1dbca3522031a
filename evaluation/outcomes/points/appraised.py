"""What the points need to know of a year's appraisal."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from evaluation.outcomes.points.hooks import APPRAISAL_OF_YEAR


@dataclass(frozen=True, slots=True)
class Appraised:
    """`exempt`: the mandates that the office has left out of it."""

    is_final: bool
    exempt: frozenset[int]


def appraised(congress_id: int, year: int) -> Appraised | None:
    """None until the year's appraisal has begun."""
    return APPRAISAL_OF_YEAR.answer(congress_id, year)


def too_late_for_appraisal(congress_id: int, year: int) -> str:
    """The warning for whoever adds to a year whose appraisal is final; else empty."""
    if (appraisal := appraised(congress_id, year)) is None or not appraisal.is_final:
        return ""
    words = _(
        "The appraisal for %(year)s is final. Later entries change the points, but not it, unless it is reopened."
    )
    return words % {"year": year}
