"""The next days on which something of the year is held or falls due, for the home page."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.queries import visible_to as meetings_visible_to
from evaluation.cycle.meeting.states import BEFORE
from evaluation.cycle.plan.models import SECOND_REPORTS, Plan
from workflows.overview.year import Year

MOST = 6


class ComingDay(NamedTuple):
    day: date
    what: str


def coming_days(who: Membership, years: Sequence[Year]) -> list[ComingDay]:
    """Return the meetings still to be held and the last days of unfinished stages, from today on."""
    if who.role not in LEADERS or not years:
        return []
    today = timezone.localdate()
    meetings = meetings_visible_to(who).filter(plan__congress=who.congress_id, state__in=BEFORE)
    meetings = meetings.exclude(plan__in=Plan.objects.filter(SECOND_REPORTS)).filter(starts_at__date__gte=today)
    ahead = meetings.order_by("starts_at").values_list("starts_at", "title")[:MOST]
    days = [ComingDay(timezone.localdate(starts_at), title) for starts_at, title in ahead]
    for stage in (stage for year in years for stage in year.stages):
        last_day = stage["when"]
        if stage["state"] != "done" and not stage["is_on_offer"] and isinstance(last_day, date) and last_day >= today:
            days.append(ComingDay(last_day, _("%(stage)s: last day") % {"stage": stage["label"]}))
    return sorted(days, key=lambda coming: coming.day)[:MOST]
