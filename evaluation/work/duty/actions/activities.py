"""Plan activities, invite deputies to them, and publish the calendar."""

import secrets
from collections.abc import Collection
from datetime import datetime, timedelta
from typing import NotRequired, TypedDict, Unpack

from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext_noop

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.errors import ChangedMeanwhile, ReasonMissing
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import happened_on
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.errors import NoTerm
from evaluation.base.roster.models import Congress, DeputyGroup, Mandate, Membership
from evaluation.base.roster.seats.holding import seats_of
from evaluation.base.roster.states import Role
from evaluation.work.duty.attendance.seating import in_office, relist
from evaluation.work.duty.attendance.sums import sum_up
from evaluation.work.duty.errors import NobodyInvited, NothingPlanned, RepliedTooLate
from evaluation.work.duty.models import Activity, Attendance, CalendarAddress, WorkPlan
from evaluation.work.duty.queries import planned_in, yet_to_reply
from evaluation.work.duty.states import ActivityState, Answer, Presence
from evaluation.work.duty.transitions import ANSWER, CANCEL, DECIDE_LEAVE, EDIT, PLAN, PUBLISH, REMIND

# -- Planning, editing and cancelling activities.


NOON = 12
PLANNED = gettext_noop("New activity: %(title)s, %(when)s, %(place)s")
ASKED_AGAIN = gettext_noop("Tell us whether you will attend: %(title)s, %(when)s, %(place)s")


class ActivityFields(TypedDict):
    """An activity's fields. Empty `groups` invites every deputy, unless `mandates` lists individuals."""

    kind: str
    title: str
    place: str
    begins_at: datetime
    ends_at: datetime
    notes: str
    in_plan: bool
    groups: Collection[DeputyGroup]
    mandates: NotRequired[Collection[Mandate]]


@action(PLAN)
def plan_activity(*, congress: Congress, by: Membership, **what: Unpack[ActivityFields]) -> Logged[Activity]:
    """Create an activity and its invitations. A group leader can only plan for their own group."""
    group = by.group if by.role == Role.GROUP_LEADER else None
    activity = Activity(congress=congress, made_by=by, group=group)
    _write(activity, what)
    if activity.by_name:  # individual invitations are not announced in the group chat
        return Logged(activity, {"kind": activity.kind}, activity)
    announce(
        congress_id=congress.pk,
        to=(),
        key=f"activity:{activity.pk}",
        text=PLANNED,
        in_group=True,
        facts={"title": activity.title, "when": _when(activity), "place": activity.place},
    )
    return Logged(activity, {"kind": activity.kind}, activity)


@action(EDIT)
def edit_activity(
    *, activity: Activity, by: Membership, lock_version: int, **what: Unpack[ActivityFields]
) -> Logged[Activity]:
    """Edit a planned activity, keeping the replies of deputies who remain invited. Raises ChangedMeanwhile."""
    if activity.lock_version != lock_version:
        raise ChangedMeanwhile
    activity.lock_version += 1
    _write(activity, what)
    return Logged(activity)


@action(REMIND)
def remind_invited(*, activity: Activity, by: Membership) -> Logged[Activity]:
    """Remind invited deputies who have not replied, at most once a day."""
    people = yet_to_reply(activity)
    notices = announce(
        congress_id=activity.congress_id,
        to=people.values_list("user", flat=True),
        key=f"activity:{activity.pk}:{timezone.localdate()}",
        text=ASKED_AGAIN,
        facts={"title": activity.title, "when": _when(activity), "place": activity.place},
        link=reverse("activity", args=[activity.code]),
    )
    return Logged(activity, {"people": len(notices)})


@action(CANCEL)
def cancel_activity(*, activity: Activity, by: Membership, reason: str) -> Logged[Activity]:
    """Cancel the activity. It stays in calendars, crossed out and with the reason."""
    if not reason.strip():
        raise ReasonMissing
    activity.reason = clean_text(reason, 200)
    activity.lock_version += 1
    activity.save(update_fields=["reason", "lock_version"])
    return Logged(activity)


def half_days(begins_at: datetime, ends_at: datetime) -> int:
    """Count the mornings and afternoons in the period: a four-day session has eight."""
    first, last = timezone.localtime(begins_at), timezone.localtime(max(begins_at, ends_at - timedelta(minutes=1)))
    return 2 * (last.date() - first.date()).days + (last.hour >= NOON) - (first.hour >= NOON) + 1


def _write(activity: Activity, what: ActivityFields) -> None:
    """Save the activity and update its invitations. Raises NoTerm, NobodyInvited."""
    groups = [activity.group] if activity.group else list(what["groups"])
    for name in ("kind", "title", "place", "begins_at", "ends_at", "notes", "in_plan"):
        setattr(activity, name, what[name])
    named = [mandate.pk for mandate in what.get("mandates", ())]
    activity.by_name |= bool(named)
    activity.half_days = half_days(activity.begins_at, activity.ends_at)
    is_new, seats, day = activity.pk is None, seats_of(activity.congress_id), timezone.localdate(activity.begins_at)
    activity.save()
    activity.groups.set(groups)
    if not is_new:
        relist(activity, seats)
    already_invited = set(activity.attendances.values_list("mandate_id", flat=True))
    expected = in_office(seats, day, activity.congress.level, {group.pk for group in groups})
    invited = (named or [*already_invited]) if activity.by_name else list(expected.values())
    if not invited and not activity.congress.terms.exists():
        raise NoTerm(congress=activity.congress.name)
    if not invited:
        raise NobodyInvited(day=date_format(day))
    activity.attendances.filter(answer=Answer.OPEN, presence=Presence.UNKNOWN).exclude(mandate__in=invited).delete()
    new = (Attendance(activity=activity, mandate_id=pk) for pk in invited if pk not in already_invited)
    Attendance.objects.bulk_create(new, batch_size=1000, ignore_conflicts=True)  # with a row that was set aside
    activity.invited = activity.attendances.count()
    activity.save(update_fields=["invited"])


def _when(activity: Activity) -> str:
    """Notices store it in this form and show it in each reader's language."""
    return f"{timezone.localtime(activity.begins_at):%Y-%m-%dT%H:%M}"


# -- Replying to invitations and deciding leave requests.


@action(ANSWER)
def answer_invitation(*, attendance: Attendance, by: Membership, comes: bool, reason: str = "") -> Logged[Attendance]:
    """Accept, or request leave with a reason. Raises AlreadyStarted, ReasonMissing, RepliedTooLate."""
    day = timezone.localdate(attendance.activity.begins_at)
    if happened_on(by) > day:
        raise RepliedTooLate(day=date_format(day))
    if not comes and not reason.strip():
        raise ReasonMissing
    attendance.answer = Answer.COMING if comes else Answer.LEAVE_ASKED
    attendance.leave_reason = "" if comes else clean_text(reason, 200)
    attendance.save(update_fields=["answer", "leave_reason"])
    _recount(attendance)
    return Logged(attendance, None)


@action(DECIDE_LEAVE)
def decide_leave(*, attendance: Attendance, by: Membership, granted: bool) -> Logged[Attendance]:
    attendance.answer = Answer.EXCUSED if granted else Answer.NOT_EXCUSED
    attendance.save(update_fields=["answer"])
    _recount(attendance)
    return Logged(attendance, None)


def _recount(attendance: Attendance) -> None:
    """Leave that is entered after the activity changes the year's totals."""
    if attendance.activity.state == ActivityState.HELD:
        sum_up(attendance.activity, [attendance.mandate_id])


# -- Publishing the annual deputy work plan (代表法 art. 43).


PUBLISHED = gettext_noop("The %(year)s deputy work plan has been published. Activities: %(count)s")


@action(PUBLISH)
def publish_work_plan(*, congress: Congress, year: int, by: Membership) -> Logged[WorkPlan]:
    """Publish the year's activities to all deputies. Republishing updates the publication date.

    Raises NothingPlanned.
    """
    count = planned_in(congress, year).count()
    if not count:
        raise NothingPlanned(year=year)
    plan, _new = WorkPlan.objects.update_or_create(
        congress=congress, year=year, defaults={"published_at": timezone.now(), "published_by": by}
    )
    announce(
        congress_id=congress.pk,
        to=(),
        key=f"work_plan:{plan.pk}:{timezone.localdate()}",
        text=PUBLISHED,
        facts={"year": year, "count": count},
        link=reverse("work_plan", args=[year]),
        in_group=True,
    )
    return Logged(plan, {"year": year, "activities": count}, plan)


@atomic_action
def renew_calendar_address(*, by: Membership) -> CalendarAddress:
    """Generate a new secret calendar URL, invalidating the previous one."""
    made, _new = CalendarAddress.objects.update_or_create(member=by, defaults={"secret": secrets.token_urlsafe(24)})
    return made
