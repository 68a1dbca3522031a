from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    Chapter,
    MenuArea,
    OptionalArea,
    add_guide,
    add_menu_entry,
)
from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Activity, Record

OPTIONAL = OptionalArea(
    "figures",
    _("Statistics"),
    _("Figures and charts on deputies and their work, also of lower-level congresses."),
    lambda congress: [
        Activity.objects.filter(congress=congress),
        Record.objects.filter(congress=congress),
        Congress.objects.filter(parent=congress, withdrawn_at=None),
    ],
)
add_menu_entry(
    MenuArea(_("Statistics"), order=65, icon="chart"),
    "figures",
    _("Statistics"),
    {Role.ORGANISER, Role.PRESIDIUM},
    optional=OPTIONAL,
    papers=("annual_figures",),
)
_RETURNS = ("subordinates", "annual-return", "returns")
add_menu_entry(
    MenuArea(_("Annual returns"), order=60, icon="returns"),
    "returns_home",
    _("Annual returns"),
    {Role.ORGANISER, Role.PRESIDIUM},
    paths=(*_RETURNS, "year/-"),  # the year of a lower congress
    papers=("county_report",),
)
add_guide(Chapter.EVALUATION, "sum-up-the-towns", order=75, paths=_RETURNS)
add_menu_entry(
    MenuArea(_("The whole term"), order=27, icon="flag"),
    "term_table",
    _("The whole term"),
    {Role.ORGANISER, Role.PRESIDIUM},
    papers=("term_sheet",),
)
add_guide(Chapter.ALL_YEAR, "see-the-whole-term", order=70, paths=["term-table", "figures"])
