from django.utils.translation import pgettext_lazy

from evaluation.base.core.pages.site_map import (
    EVALUATION,
    Chapter,
    add_guide,
    add_menu_entry,
    link_stage,
)
from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.states import Stage

add_menu_entry(
    EVALUATION,
    "list_reports",
    pgettext_lazy("menu", "Reports"),
    LEADERS | {Role.DEPUTY},
    order=30,
    stage=Stage.DRAFTING,
)
add_guide(Chapter.EVALUATION, "collect-duty-reports", order=20, paths=["reports"])
link_stage(Stage.DRAFTING, paths=["reports", "plans/-/reports"])
