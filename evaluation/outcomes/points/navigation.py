from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    DUTIES,
    Chapter,
    OptionalArea,
    add_guide,
    add_menu_entry,
)
from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.states import Role
from evaluation.outcomes.points.models import PointsTable

OPTIONAL = OptionalArea(
    "points",
    _("Points"),
    _("Points for what deputies do, by your own points table."),
    lambda congress: [PointsTable.objects.filter(congress=congress)],
)
add_menu_entry(
    DUTIES, "points", _("Points"), LEADERS | {Role.DEPUTY}, order=30, optional=OPTIONAL, papers=("points_sheet",)
)
add_guide(Chapter.ALL_YEAR, "count-points", order=20, paths=["points"])
