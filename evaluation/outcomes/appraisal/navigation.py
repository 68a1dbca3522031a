from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    DUTIES,
    Chapter,
    OptionalArea,
    add_guide,
    add_menu_entry,
    link_stage,
)
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.states import Stage
from evaluation.outcomes.appraisal.models import Appraisal

OPTIONAL = OptionalArea(
    "appraisal",
    _("Annual appraisal"),
    _("Deputies' yearly grades and honours, and their duty files."),
    lambda congress: [Appraisal.objects.filter(congress=congress)],
)
add_menu_entry(
    DUTIES,
    "appraisals",
    _("Annual appraisal"),
    {Role.ORGANISER, Role.PRESIDIUM},
    order=40,
    optional=OPTIONAL,
    paths=("outstanding",),
    papers=("duty_file", "appraisal_sheet", "appraisal_bulletin"),
)
add_guide(Chapter.ALL_YEAR, "appraise-the-year", order=65, paths=["appraisals", "duty-file", "outstanding"])
link_stage(Stage.COMMENDATION, paths=["outstanding"])
