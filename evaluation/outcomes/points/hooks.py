"""What the points ask of the appraisal."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable

    from evaluation.outcomes.points.appraised import Appraised

# The appraisal of a year, or None until it has begun. The arguments are congress ID and year.
APPRAISAL_OF_YEAR: Registry[Callable[[int, int], Appraised | None]] = Registry()
