from django.db.models import QuerySet
from django.urls import reverse
from django.utils.formats import date_format
from django.utils.timezone import localdate
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    EVALUATION,
    Chapter,
    Hit,
    add_guide,
    add_menu_entry,
    add_search,
    link_stage,
)
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import visible_to
from evaluation.cycle.plan.states import Stage


def search(by: Membership, typed: str) -> QuerySet[Meeting]:
    return visible_to(by).filter(title__icontains=typed).order_by("-starts_at", "-pk")


def hit(meeting: Meeting) -> Hit:
    return Hit(meeting.title, reverse("meeting", args=[meeting.code]), date_format(localdate(meeting.starts_at)))


add_search(_("Meetings"), "meetings", search, hit, order=18)
STAFF = {Role.ORGANISER, Role.GROUP_LEADER, Role.TELLER}
add_menu_entry(EVALUATION, "meetings", _("Meetings"), STAFF, order=50, stage=Stage.MEETING)
link_stage(Stage.MEETING, paths=["meetings", "hold", "votes", "plans/-/decision"])
add_guide(Chapter.EVALUATION, "hold-the-meeting", order=58, paths=["votes"])
