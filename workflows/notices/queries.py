"""Queries for the notices, calls, stuck jobs and group chats that a membership may see."""

from collections.abc import Iterable

from django.db.models import Q, QuerySet

from evaluation.base.core.models import Call, GroupChat, Job, Notice, Todo
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.visible import SEES_WHOLE_CONGRESS
from workflows.notices.transitions import ADD_CHAT, MAKE_CALL, SEND_AGAIN, STUCK


def my_notices(by: Membership) -> QuerySet[Notice]:
    """Return the user's notices in this congress, the newest first."""
    return Notice.objects.filter(user_id=by.user_id, congress_id=by.congress_id)


def roles_of(user_id: int, congress_id: int) -> QuerySet[Membership]:
    """Return the user's memberships in force, which decide the private titles shown in the user's notices."""
    return in_force().filter(user=user_id, congress=congress_id).select_related("user")


def calls_open_to(by: Membership) -> QuerySet[Call]:
    """Return the calls still to be made: all of them for the office, and those to the group for a group leader."""
    if not MAKE_CALL.role_may(by):
        return Call.objects.none()
    calls = Call.objects.filter(made_at__isnull=True, notice__congress_id=by.congress_id)
    if by.role not in SEES_WHOLE_CONGRESS:
        members = Membership.objects.filter(group_id=by.group_id or 0, ended_at__isnull=True)
        calls = calls.filter(notice__user_id__in=members.values("user_id"))
    return calls.select_related("notice__user").order_by("notice__user__name", "notice__user", "phone", "pk")


def todos_of_reminders(notices: Iterable[Notice]) -> dict[int, Todo]:
    """Return the open to-do that each reminder is about, by notice ID, in one query."""
    by_hand: dict[int, str] = {}  # manual reminders have the key please:ID:DAY
    by_the_job: dict[int, str] = {}  # automatic reminders have the key KEY:DUE:DAY
    for notice in notices:
        named = by_hand if notice.about.startswith("please:") else by_the_job
        named[notice.pk] = notice.about.split(":")[1] if named is by_hand else notice.about.rsplit(":", 2)[0]
    todos = Todo.objects.filter(Q(pk__in=by_hand.values()) | Q(key__in=by_the_job.values()))
    by_reference = {name: todo for todo in todos for name in (str(todo.pk), todo.key)}
    return {pk: by_reference[name] for pk, name in (by_hand | by_the_job).items() if name in by_reference}


def stuck_work(by: Membership) -> QuerySet[Job]:
    """Return the congress's failed and uncertain jobs, which a person must retry or resolve."""
    if not SEND_AGAIN.role_may(by):
        return Job.objects.none()
    return Job.objects.filter(congress_id=by.congress_id, state__in=STUCK).order_by("-finished_at", "-pk")


def group_chats(by: Membership) -> QuerySet[GroupChat]:
    """Return the congress's active group chat bots."""
    if not ADD_CHAT.role_may(by):
        return GroupChat.objects.none()
    return GroupChat.objects.filter(congress_id=by.congress_id, is_active=True)
