from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    EVALUATION,
    Chapter,
    add_guide,
    add_menu_entry,
    add_search,
    link_stage,
)
from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.raised.searching import search_raised

add_search(
    _("Said in the hall or written on ballots"), "meetings", search_raised, lambda hit: hit, order=41, is_listed=False
)
add_guide(Chapter.EVALUATION, "follow-up-results", order=60, paths=["results"])
add_guide(Chapter.EVALUATION, "record-a-tally", order=55)
add_menu_entry(EVALUATION, "list_results", _("Results"), LEADERS | {Role.DEPUTY}, order=55, stage=Stage.FEEDBACK)
link_stage(Stage.FEEDBACK, paths=["results"])
