from django.utils.translation import gettext_lazy as _

from evaluation.core.site_map import (
    BESIDE_NAME,
    Chapter,
    add_guide,
    add_menu_entry,
)
from evaluation.roster.states import Role

add_menu_entry(BESIDE_NAME, "figures", _("Statistics"), {Role.ORGANISER, Role.PRESIDIUM}, order=40)
add_guide(Chapter.ALL_YEAR, "read-the-statistics", order=65, paths=["figures"])
