"""Which of the optional areas an office uses."""

from collections.abc import Collection
from functools import reduce
from itertools import compress
from operator import or_

from django.db.models import Exists
from django.db.models.expressions import Combinable

from evaluation.base.core.pages.site_map import OptionalArea
from evaluation.base.roster.models import Congress


def is_switched_on(area: OptionalArea, congress: Congress) -> bool:
    return congress.areas is None or area.name in congress.areas


def holds_data(area: OptionalArea, congress: Congress) -> Combinable:
    """A column for any query."""
    return reduce(or_, map(Exists, area.data(congress.pk)))


def holding_data(areas: Collection[OptionalArea], congress: Congress) -> set[OptionalArea]:
    """One query, or none for no area."""
    if not areas:
        return set()
    answers = Congress.objects.values_list(*(holds_data(area, congress) for area in areas)).get(pk=congress.pk)
    return set(compress(areas, answers))
