"""What a counted vote waits for, and what was decided. For whoever leads the meeting."""

from django.urls import reverse
from django.utils.functional import cached_property

from evaluation.cycle.meeting.count.corrections import decision_notes
from evaluation.cycle.meeting.count.joint import signed_count, undecided
from evaluation.cycle.meeting.count.shortfalls import can_tie, decided_at, shortfall_words
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import fewest_present, rules_of
from evaluation.cycle.meeting.states import MeetingState

A_HALL = 100  # any number of voters shows whether there is a quorum at all


def can_fall_short(meeting: Meeting) -> bool:
    """Without a query."""
    rules = rules_of(meeting)
    is_held = meeting.state in {MeetingState.UNDER_WAY, MeetingState.CLOSED} and not meeting.practice
    return bool(rules.voter_groups) or (
        is_held and (rules.ballot.has_score or can_tie(rules) or fewest_present(meeting, A_HALL) > 0)
    )


class Shortfalls:
    def __init__(self, meeting: Meeting) -> None:
        self.meeting = decided_at(meeting)
        self.url = reverse("decide_shortfalls", args=[self.meeting.code])

    @cached_property
    def waiting(self) -> list[str]:
        """A group that is not counted yet may still come."""
        shortfalls = undecided(self.meeting) if signed_count(self.meeting) else []
        return [shortfall_words(each) for each in shortfalls if each.kind != "group"]

    @cached_property
    def notes(self) -> list[str]:
        return list(decision_notes(self.meeting))
