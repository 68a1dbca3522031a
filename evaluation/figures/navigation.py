from django.utils.translation import gettext_lazy as _

from evaluation.core.site_map import (
    Chapter,
    MenuArea,
    add_guide,
    add_menu_entry,
)
from evaluation.roster.states import Role

add_menu_entry(MenuArea(_("Statistics"), order=65), "figures", _("Statistics"), {Role.ORGANISER, Role.PRESIDIUM})
add_guide(Chapter.ALL_YEAR, "read-the-statistics", order=65, paths=["figures"])
