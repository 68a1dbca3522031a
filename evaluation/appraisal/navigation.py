from django.utils.translation import gettext_lazy as _

from evaluation.core.site_map import (
    DUTIES,
    Chapter,
    add_guide,
    add_menu_entry,
)
from evaluation.roster.states import Role

add_menu_entry(DUTIES, "appraisals", _("Annual appraisal"), {Role.ORGANISER, Role.PRESIDIUM}, order=40)
add_guide(Chapter.ALL_YEAR, "appraise-the-year", order=21, paths=["appraisals", "duty-file"])
