"""The file from which `voting.verify` recounts several halls or groups. It holds no marks that were left out."""

from typing import Any

from evaluation.cycle.meeting.count.joint import group_counts, joint_count, unread_marks
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from voting.book import sheet_text
from voting.count.joint import count_as_json, joint_format
from voting.count.outcomes import without


def joint_file(first: Meeting) -> bytes | None:
    """None unless the meeting has a joint result."""
    rules = rules_at(first)
    joint = joint_count(first) if rules.voter_groups and not first.adds_to_id else None
    if joint is None:
        return None
    groups, codes = group_counts(first), list(joint.standings)
    unread, boxes = unread_marks(first, None, groups, codes), []
    for group, count in ((part.group, part.count) for part in groups if part.count):
        subjects = {subject.ref: subject for subject in count.subjects}
        counts = without({group.name: [subjects[code].outcome.count for code in codes]}, unread)[group.name]
        numbers = [subjects[code].number for code in codes]
        box = {"name": group.name, "weight": str(group.weight), "book_sha256": count.book_sha256, "numbers": numbers}
        boxes.append(box | {"counts": [count_as_json(counted) for counted in counts]})
    titles = {subject.ref: subject.title for subject in joint.counts[0].subjects}
    return sheet_text(
        {
            "format": joint_format(rules.ballot),
            "title": first.title,
            "ballot": rules.ballot.as_json(),
            "scale": list(rules.marks),
            "grading": rules.grading.as_facts() if rules.grading else None,
            "boxes": boxes,
            "unread": sorted(unread),
            "results": [{"title": titles[code], **_signed(standing)} for code, standing in joint.standings.items()],
        }
    )


def _signed(standing: Standing) -> dict[str, Any]:
    """A seat that a run-off decided does not follow from these boxes."""
    if standing.is_withheld:
        return {"score": standing.score}
    seats = {} if standing.run_offs else {"chosen": standing.chosen, "last": standing.last}
    return {"score": standing.score, "grade": standing.grade, "rank": standing.rank, **seats}
