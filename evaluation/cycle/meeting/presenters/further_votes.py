"""Where a meeting's other halls or groups stand, and whether a tie waits for a run-off. For whoever leads it."""

from django.utils.functional import cached_property

from evaluation.base.core.wording import join_words
from evaluation.cycle.meeting.count.joint import Tie, group_counts, moot_run_offs, open_ties, run_offs_of
from evaluation.cycle.meeting.count.shortfalls import GroupCount
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import agenda_of, rules_of
from evaluation.cycle.meeting.run_sheet.run_offs import awaits_announcement


class FurtherVotes:
    def __init__(self, meeting: Meeting) -> None:
        self.meeting, self.rules = meeting, rules_of(meeting)

    @cached_property
    def groups(self) -> list[GroupCount]:
        return group_counts(self.meeting) if self.rules.voter_groups and not self.meeting.adds_to_id else []

    @property
    def is_waiting(self) -> bool:
        return not all(count.is_whole or count.is_left_out for count in self.groups)

    @property
    def lacking(self) -> list[str]:
        return [count.group.name for count in self.groups if count.meeting is None and not count.is_left_out]

    @cached_property
    def run_offs(self) -> list[Meeting]:
        return run_offs_of(self.meeting)

    @cached_property
    def moot(self) -> list[Meeting]:
        is_about_one = self.meeting.run_off_seats or self.run_offs
        return moot_run_offs(self.meeting.adds_to or self.meeting) if is_about_one else []

    @cached_property
    def tie(self) -> Tie | None:
        return None if self.meeting.adds_to_id else next(iter(open_ties(self.meeting)), None)

    @property
    def may_run_off(self) -> bool:
        return not awaits_announcement(self.meeting)

    @property
    def tied(self) -> str:
        codes = self.tie.codes if self.tie else []
        return join_words(item.subject.name for item in agenda_of(self.meeting) if item.assessment.code in codes)
