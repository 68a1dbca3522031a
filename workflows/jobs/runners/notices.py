"""The jobs that deliver notices by e-mail, call list and group chat, and that report health problems."""

from datetime import timedelta
from typing import Any

from django.db.models import QuerySet
from django.db.models.functions import Now
from django.urls import reverse
from django.utils import timezone, translation
from django.utils.translation import gettext_noop

from evaluation.base.core import jobs
from evaluation.base.core.models import Call, GroupChat, Job, Notice
from evaluation.base.core.notices import announce
from evaluation.base.roster.models import Deputy, Membership
from evaluation.base.roster.states import Role
from workflows.health import problems_to_report
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.sweeper import on_sweep
from workflows.jobs.work import Work
from workflows.notices import group_chat, mail

UNWELL = gettext_noop("The system needs attention. %(problem)s %(remedy)s")
SENDING_ATTEMPTS = 7  # about two hours in all, which outlasts a mail provider's hourly quota
MESSAGES_A_MINUTE = 18  # per bot; WeCom and DingTalk allow 20, which leaves room for test messages
A_MINUTE = timedelta(minutes=1)


@runner("notices.deliver", bulk=True)
def deliver(work: Work) -> None:
    """Queue an e-mail for each new notice of one announcement, or else put its recipient on the call list."""
    notices = Notice.objects.filter(about=work.facts["about"], pk__gte=work.facts["since"]).select_related("user")
    deputies, office = _deputies(notices), _office(work.job.congress_id)
    for notice in notices.filter(call__isnull=True):
        deputy = deputies.get(notice.user_id)
        address = notice.user.email or (deputy.email if deputy else "")
        if address and mail.can_send():
            jobs.enqueue(
                kind="notice.mail",
                key=f"mail:{notice.pk}",
                congress_id=notice.congress_id,
                facts={"notice": notice.pk, "to": address},
            )
        elif notice.user_id not in office:
            _list_for_a_call(notice, deputy)


def _office(congress_id: int | None) -> set[int]:
    """Return the IDs of the office's own users. They make the calls, so they are never put on the call list."""
    roles = Membership.objects.filter(congress_id=congress_id or 0, ended_at__isnull=True)
    return set(roles.filter(role__in=(Role.ORGANISER, Role.ADMINISTRATOR)).values_list("user_id", flat=True))


def _deputies(notices: QuerySet[Notice]) -> dict[int, Deputy]:
    """Return the deputy of each recipient who is a deputy, by user ID."""
    users = notices.values("user_id")
    deputies = Deputy.objects.filter(memberships__user_id__in=users, memberships__ended_at__isnull=True)
    rows: Any = deputies.values_list("memberships__user_id", "pk")
    by_key = deputies.in_bulk()
    return {user: by_key[pk] for user, pk in rows}


def _list_for_a_call(notice: Notice, deputy: Deputy | None) -> None:
    phone = notice.user.phone or (deputy.phone if deputy else "")
    Call.objects.get_or_create(notice=notice, defaults={"phone": phone})


@runner("notice.mail", style=Style.EXTERNAL, attempts=SENDING_ATTEMPTS)
def send_mail(work: Work) -> Ending:
    """E-mail one notice. If it cannot be delivered, put the recipient on the call list."""
    notice = Notice.objects.select_related("user", "congress").filter(pk=work.facts["notice"]).first()
    if notice is None:  # the notice was deleted when its entry was undone
        return lambda: None
    deputy = _deputies(Notice.objects.filter(pk=notice.pk)).get(notice.user_id)
    try:
        is_sent = mail.send(notice, work.facts["to"])
    except jobs.NotSent as answer:
        is_last = answer.for_good or work.job.attempts >= SENDING_ATTEMPTS
        if is_last and notice.user_id not in _office(notice.congress_id):
            _list_for_a_call(notice, deputy)
        raise
    return lambda: None if is_sent else _list_for_a_call(notice, deputy)


@runner("notices.to_groups")
def to_groups(work: Work) -> None:
    """Enqueue a separate job for each group chat, so that retrying one does not post to the others again."""
    for chat in GroupChat.objects.filter(congress=work.job.congress, is_active=True):
        jobs.enqueue(
            kind="notice.group",
            key=f"{work.job.key}:{chat.pk}",
            congress_id=chat.congress_id,
            facts={**work.facts, "chat": chat.pk},
        )


@runner("notice.group", style=Style.EXTERNAL, attempts=SENDING_ATTEMPTS)
def send_to_group(work: Work) -> None:
    facts = {name.removeprefix("fact."): fact for name, fact in work.facts.items() if name.startswith("fact.")}
    chat = GroupChat.objects.get(pk=work.facts["chat"])
    lately = Job.objects.filter(kind="notice.group", facts__chat=chat.pk, claimed_at__gt=Now() - A_MINUTE)
    if lately.count() > MESSAGES_A_MINUTE:  # the count includes this job
        raise jobs.NotSent(wait=A_MINUTE)
    group_chat.send(chat.address, work.facts["text"], facts, work.facts["link"])


@on_sweep
def check_health_every_hour() -> None:
    hour = timezone.localtime().replace(minute=0, second=0, microsecond=0) + timedelta(hours=1)
    jobs.enqueue(kind="notices.health", key=f"health:{hour:%Y-%m-%dT%H}", congress_id=None, due_at=hour)


@runner("notices.health", style=Style.LONG)  # the file storage may be slow to answer
def report_health(_work: Work) -> Ending:
    """Notify administrators of each health problem once a day.

    Those of the highest offices are chosen if there are any, because a town cannot repair its city's server.
    """
    administrators = Membership.objects.filter(role=Role.ADMINISTRATOR, ended_at=None, user__is_active=True)
    problems = []
    for reader in administrators.filter(congress__parent=None) or administrators:
        with translation.override(reader.user.language):
            problems += [(reader, sign.name, str(sign.words), str(sign.now)) for sign in problems_to_report()]

    def notify_administrators() -> None:
        for reader, name, problem, remedy in problems:
            announce(
                congress_id=reader.congress_id,
                to=[reader.user_id],
                key=f"health:{name}:{timezone.localdate()}",
                text=UNWELL,
                facts={"problem": problem, "remedy": remedy},
                link=reverse("health"),
            )

    return notify_administrators
