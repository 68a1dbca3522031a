"""In-app notifications, also sent by e-mail or added to the call list."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from django.utils import timezone

from evaluation.base.core import jobs
from evaluation.base.core.models import Job, Notice
from evaluation.base.core.wording import Fact, serialise


def announce(
    *,
    congress_id: int,
    to: Iterable[int],
    key: str,
    text: str,
    facts: Mapping[str, Fact] | None = None,
    link: str = "",
    due_on: date | None = None,
    outward: bool = True,
    in_group: bool = False,
) -> list[Notice]:
    """Notify the users in `to` (primary keys) in the caller's transaction; return the new notices.

    Each user is notified once per `key`. `text` is an English message marked with `gettext_noop`; `facts` fills its
    placeholders. `outward`: also send an e-mail, or add users without one to the call list. `in_group`: also post to
    the office's group chats, so the text must be safe for all their members to read.
    """
    stored = serialise(facts or {})
    shared = {"congress_id": congress_id, "about": key, "text": text, "facts": stored, "link": link, "due_on": due_on}
    notices = send([Notice(user_id=user, **shared) for user in sorted(to)], outward=outward)
    if in_group:
        jobs.enqueue(
            kind="notices.to_groups",
            key=f"groups:{key}",
            congress_id=congress_id,
            facts={"text": text, "link": link, **{f"fact.{name}": fact for name, fact in stored.items()}},
        )
    return notices


def send(wanted: Sequence[Notice], *, outward: bool = True) -> list[Notice]:
    """Save and return the notices that their users have not received yet, in a constant number of queries."""
    by_recipient = {(notice.about, notice.user_id): notice for notice in wanted}
    earlier = Notice.objects.filter(
        about__in={about for about, _ in by_recipient}, user__in={user for _, user in by_recipient}
    )
    already_sent = set(earlier.values_list("about", "user_id"))
    notices = Notice.objects.bulk_create(notice for key, notice in by_recipient.items() if key not in already_sent)
    first = {notice.about: notice for notice in reversed(notices)} if outward else {}
    deliveries = (
        Job(
            kind="notices.deliver",
            key=f"deliver:{about}:{notice.pk}",
            congress_id=notice.congress_id,
            facts={"about": about, "since": notice.pk},
        )
        for about, notice in first.items()
    )
    for job in Job.objects.bulk_create(deliveries):
        jobs.wake_worker_after_commit(job)
    return notices


def mark_read(notice: Notice) -> None:
    """Record when the notice was first read."""
    Notice.objects.filter(pk=notice.pk, read_at__isnull=True).update(read_at=timezone.now())
