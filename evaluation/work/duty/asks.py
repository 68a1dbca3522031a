"""Prompts about activities that need the user's attention."""

from collections.abc import Iterator
from datetime import datetime

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask, Reply
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.queries import invitations_of
from evaluation.work.duty.states import ActivityState, Answer
from evaluation.work.duty.transitions import DECIDE_LEAVE, RECORD_ATTENDANCE, RESOLVE_OBJECTION


@PROMPTS.register
def about_activities(who: Membership) -> Iterator[Ask]:
    """Prompt deputies to reply to invitations, and organisers to decide leave and record attendance."""
    if who.role == Role.DEPUTY:
        yield from _invited(who)
    if RECORD_ATTENDANCE.role_may(who):
        yield from _held_by(who)


def _invited(who: Membership) -> Iterator[Ask]:
    """Prompt for a reply before the day of the activity, and for a check-in on the day."""
    now, today = timezone.now(), timezone.localdate()
    unanswered = Q(answer=Answer.OPEN, activity__begins_at__gt=now)
    expected = Q(presence="", activity__begins_at__date=today) & ~Q(answer=Answer.EXCUSED)
    shown = invitations_of(who).only("activity__code", "activity__title", "activity__begins_at")
    for one in shown.filter(unanswered | expected):
        activity, day = one.activity, timezone.localdate(one.activity.begins_at)
        if day == today:
            yield Ask(_("Check in on arrival"), reverse("present_here", args=[activity.code]), str(activity), day)
        else:
            page = reverse("answer_invitation", args=[activity.code])
            reply = Reply(page, ("comes", "yes"), _("I will attend"), _("I cannot attend"))
            yield Ask(_("Reply to invitation"), _page(activity.code), activity.title, day, reply)


def _held_by(who: Membership) -> Iterator[Ask]:
    asking, objecting = (
        Q(~one.never(who), *(need.holds for need in one.needs))
        for one in (DECIDE_LEAVE, RESOLVE_OBJECTION)  # the organiser's permission is checked once, below
    )
    held = Q(*(condition.holds for condition in RECORD_ATTENDANCE.conditions(who)))
    for activity in _waiting(timezone.now(), held=held, asking=asking, objecting=objecting):
        if activity.state == ActivityState.HELD:
            yield Ask(_("Reply to attendance objection"), _page(activity.code), activity.title)
        elif activity.ends_at < timezone.now():
            page = reverse("attendance", args=[activity.code])
            yield Ask(_("Record attendance"), page, activity.title, timezone.localdate(activity.ends_at))
        else:
            day = timezone.localdate(activity.begins_at)
            yield Ask(_("Review leave request"), _page(activity.code), activity.title, day)


def _waiting(now: datetime, *, held: Q, asking: Q, objecting: Q) -> QuerySet[Activity]:
    """Activities that are over, or at which somebody is asking for leave or objecting."""
    invited = Attendance.objects.filter(activity=OuterRef("pk"))
    planned = Q(state=ActivityState.PLANNED) & (Exists(invited.filter(asking)) | Q(ends_at__lt=now))
    here = Activity.objects.filter(held).exclude(by_name=True, kind=DutyKind.STATION_DUTY)  # left to the station app
    found = here.filter(planned | Exists(invited.filter(objecting)))
    return found.only("code", "title", "state", "begins_at", "ends_at")


def _page(code: str) -> str:
    return reverse("activity", args=[code])
