from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from evaluation.base.core.pages.site_map import (
    BESIDE_NAME,
    EVALUATION,
    Chapter,
    MenuArea,
    add_guide,
    add_menu_entry,
    link_guide,
)
from evaluation.base.roster.accounts.audiences import EVERYBODY, LEADERS
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.queries import A_YEAR

add_menu_entry(MenuArea(_("To do"), order=10), "my_todos", _("To do"), EVERYBODY - {Role.AUDITOR})
add_menu_entry(EVALUATION, "year", pgettext_lazy("menu", "Year"), LEADERS, order=10, stage=A_YEAR)
add_menu_entry(BESIDE_NAME, "list_notices", _("Notifications"), EVERYBODY, order=20)
link_guide("draw-up-a-plan", paths=["year"])
add_guide(Chapter.START, "save-a-backup", order=30)
