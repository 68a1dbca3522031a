"""Signed counts as statements take them: one box, or all boxes that are counted together."""

from documents.statements.count import BY_TIMES_TYPED, BoxCount, Count, WholeCount, counting_of
from evaluation.cycle.meeting.count.joint import group_counts
from evaluation.cycle.meeting.models import Meeting, RecordedTally
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from voting.specs import CertifiedTally
from voting.states import Channel


def box_of_tally(tally: RecordedTally, name: str = "") -> BoxCount:
    counting = BY_TIMES_TYPED[tally.times_typed]
    return BoxCount(tally.issued, tally.returned, tally.valid, tally.invalid, counting, name, tally.due, tally.present)


def box_of_poll(count: CertifiedTally, name: str = "") -> BoxCount:
    total, returned = count.total, {channel.name: channel.returned for channel in count.channels}
    by_phone, by_paper = returned.get(Channel.SLIP, 0), returned.get(Channel.PAPER, 0)
    counting = counting_of(by_phone=by_phone, by_paper=by_paper + count.paper_moved)
    return BoxCount(total.issued, total.returned, total.valid, total.invalid, counting, name, count.due, count.present)


def joint_boxes(meeting: Meeting) -> Count | None:
    """At the first of several halls or groups: all their boxes, or its own until all are counted. Else None."""
    if meeting.adds_to_id or not rules_at(meeting).voter_groups:
        return None
    groups = group_counts(meeting)
    boxes = tuple(
        box_of_tally(tally, part.group.name)
        if (tally := tally_of(part.meeting))
        else box_of_poll(part.count, part.group.name)
        for part in groups
        if part.meeting and part.count
    )
    if all(part.is_whole or part.is_left_out for part in groups):
        return WholeCount.of(boxes)
    return boxes[0] if groups[0].count else None
