from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    DUTIES,
    Chapter,
    Hit,
    OptionalArea,
    add_guide,
    add_menu_entry,
    add_search,
)
from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Activity, Record, WorkPlan
from evaluation.work.duty.queries import activities_visible_to


def search(by: Membership, typed: str) -> QuerySet[Activity]:
    return activities_visible_to(by).filter(Q(title__contains=typed) | Q(place__contains=typed))


def hit(activity: Activity) -> Hit:
    return Hit(activity.title, reverse("activity", args=[activity.code]), activity.begins_at)


OPTIONAL = OptionalArea(
    "duty",
    _("Activities"),
    _("Inspections, forums and training, attendance, and each deputy's duty record."),
    lambda congress: [
        Activity.objects.filter(congress=congress),
        Record.objects.filter(congress=congress),
        WorkPlan.objects.filter(congress=congress),
    ],
)
PATHS = ("activities", "records", "participation", "my-duty", "work-plan", "calendar", "here")
add_menu_entry(
    DUTIES, "activities", _("Activities"), LEADERS, order=10, optional=OPTIONAL, paths=PATHS, papers=("work_plan",)
)
add_menu_entry(
    DUTIES,
    "my_duty",
    _("My duties"),
    {Role.DEPUTY},
    order=20,
    optional=OPTIONAL,
    paths=(*PATHS, "duty-file", "appraisals"),
)
add_search(_("Activities"), "activities", search, hit, order=60)
add_guide(Chapter.ALL_YEAR, "keep-duty-records", order=10, paths=PATHS)
