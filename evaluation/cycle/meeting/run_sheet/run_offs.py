"""A run-off that is held within its meeting: the hall stays seated, and its officers go on."""

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.models import Meeting, StepDone
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.meeting.states import MeetingState

WITHIN = "within"  # a fact of the steps that were taken over from the meeting


def _within(meetings: QuerySet[Meeting]) -> QuerySet[Meeting]:
    return meetings.filter(steps_done__step=steps.SIGN_IN, steps_done__facts__has_key=WITHIN)


def is_led_within(meeting: Meeting) -> bool:
    """Whether its run sheet goes on from that of the first vote."""
    return bool(meeting.run_off_seats) and _within(Meeting.objects.filter(pk=meeting.pk)).exists()


def continues_meeting(meeting: Meeting) -> bool:
    """Also on paper, where only the day tells."""
    first = meeting.adds_to if meeting.run_off_seats else None
    if first is None:
        return False
    is_same_day = timezone.localdate(first.starts_at) == timezone.localdate(meeting.starts_at)
    return is_led_within(meeting) or (is_same_day and not (first.poll_code or meeting.poll_code))


def awaits_announcement(first: Meeting) -> bool:
    """Return whether the run sheet has yet to give the hall the result of this vote or of its last run-off."""
    led = Meeting.objects.filter(Q(pk=first.pk) | Q(adds_to=first, run_off_seats__gt=0), state=MeetingState.UNDER_WAY)
    done = StepDone.objects.filter(meeting=OuterRef("pk"), undone_at=None)
    has_count, is_told = done.filter(step=steps.CERTIFY), done.filter(step__in=(steps.ANNOUNCE, steps.PRIVATE))
    return led.filter(Exists(has_count), ~Exists(is_told)).exists()


def run_off_under_way(first: Meeting) -> Meeting | None:
    spec = rules_at(first).ballot
    if first.state != MeetingState.UNDER_WAY or first.adds_to_id or not (spec.seats or spec.last):
        return None
    return _within(first.additions.filter(state=MeetingState.UNDER_WAY)).select_related("plan__congress").last()
