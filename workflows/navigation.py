from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    BESIDE_NAME,
    OVERVIEW,
    TO_DO,
    Chapter,
    add_guide,
    add_menu_entry,
    link_guide,
    link_stage,
)
from evaluation.base.roster.accounts.audiences import EVERYBODY
from evaluation.base.roster.states import Role

add_menu_entry(TO_DO, "my_todos", _("To do"), EVERYBODY - {Role.AUDITOR}, paths=("start", "tour", "calls"))
add_menu_entry(BESIDE_NAME, "list_notices", _("Notifications"), EVERYBODY, order=20)
link_stage(OVERVIEW, paths=["year/-", "reporting"])
link_guide("draw-up-a-plan", paths=["year"])
add_guide(Chapter.START, "save-a-backup", order=30)
