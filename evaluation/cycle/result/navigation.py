from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    Chapter,
    add_guide,
    add_search,
)
from evaluation.cycle.result.raised.searching import search_raised

add_search(
    _("Said in the hall or written on ballots"), "meetings", search_raised, lambda hit: hit, order=41, is_listed=False
)
add_guide(Chapter.EVALUATION, "follow-up-results", order=60, paths=["results"])
add_guide(Chapter.EVALUATION, "record-a-tally", order=55)
