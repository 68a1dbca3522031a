"""In-app notifications, also sent by e-mail or added to the call list."""

from collections.abc import Iterable, Mapping
from datetime import date

from django.utils import timezone

from evaluation.core import jobs
from evaluation.core.models import Notice
from evaluation.core.wording import Fact, serialise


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
    people = set(to)
    known = set(Notice.objects.filter(about=key, user_id__in=people).values_list("user_id", flat=True))
    stored = serialise(facts or {})
    notices = Notice.objects.bulk_create(
        Notice(congress_id=congress_id, user_id=user, about=key, text=text, facts=stored, link=link, due_on=due_on)
        for user in sorted(people - known)
    )
    if notices and outward:
        jobs.enqueue(
            kind="notices.deliver", key=f"deliver:{key}:{notices[0].user_id}", congress_id=congress_id,
            facts={"about": key, "since": notices[0].pk},
        )  # fmt: skip
    if in_group:
        jobs.enqueue(
            kind="notices.to_groups", key=f"groups:{key}", congress_id=congress_id,
            facts={"text": text, "link": link, **{f"fact.{name}": fact for name, fact in stored.items()}},
        )  # fmt: skip
    return notices


def mark_read(notice: Notice) -> None:
    """Record when the notice was first read."""
    Notice.objects.filter(pk=notice.pk, read_at__isnull=True).update(read_at=timezone.now())
