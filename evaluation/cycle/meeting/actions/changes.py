"""Keep what changed about a meeting, so that its page can say what to print again and whom to tell."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.utils import timezone

from documents.statements.count import day_words
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import Meeting, MeetingChange
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.meeting.states import Changed


@contextmanager
def keeping_changes(meeting: Meeting, by: Membership, *, wanted: bool = True) -> Iterator[None]:
    """Write a row for everything that papers carry and that is different after the block."""
    before = _carried(meeting) if wanted and not meeting.practice else {}
    yield
    after = _carried(meeting) if before else {}
    MeetingChange.objects.bulk_create(
        MeetingChange(meeting=meeting, what=what, before=value, after=after[what], by=by)
        for what, value in before.items()
        if after[what] != value
    )


def _carried(meeting: Meeting) -> dict[Changed, str]:
    starts, agenda = timezone.localtime(meeting.starts_at), list(agenda_of(meeting))
    return {
        Changed.TITLE: meeting.title,
        Changed.DAY: day_words(starts.date()),
        Changed.TIME: f"{starts:%H:%M}",
        Changed.PLACE: meeting.place,
        Changed.HOST: meeting.host_name,
        Changed.AGENDA: "、".join(item.subject.name for item in agenda),
        Changed.WRITTEN: "、".join(item.subject.name for item in agenda if item.written),
        Changed.VOTERS: str(meeting.attendees.filter(votes=True).count()),
    }
