"""The results of a meeting, from its count together with those of further halls, groups and run-offs."""

from documents.speaking import in_chinese
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.count.joint import joint_count, own_standings, signed_count
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import agenda_of, rules_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.wording import how_decided
from evaluation.cycle.result.grading import from_count as making
from evaluation.cycle.result.models import Result


def from_joint_count(meeting: Meeting, by: Membership) -> list[tuple[Result, bool]]:
    """The results of the first meeting, and whether each is new; none until every group is counted.

    `meeting`: the one whose count has come in. Raises AlreadyNotified, ResultAltered.
    """
    first = meeting.adds_to or meeting
    joint = joint_count(first)
    if joint is None:
        return []
    assessments = {item.assessment.code: item.assessment for item in agenda_of(first)}
    tallies, rules = (tally_of(first), tally_of(meeting)), rules_of(first)
    return [making.make_result(assessments[code], joint, rules, tallies, by) for code in joint.standings]


def own_figures(meeting: Meeting) -> list[Result]:
    """One meeting's own count in the shape of results, for the sheets that its scrutineers sign. Never saved."""
    count, rules, standings = signed_count(meeting), rules_of(meeting), own_standings(meeting)
    if count is None:
        return []
    with in_chinese():
        shared = {"tally": tally_of(meeting), "rule_text": how_decided(rules)}
    rated = (item.assessment for item in agenda_of(meeting) if item.assessment.code in standings)
    return [
        Result(assessment=assessment, **making.figures_of([count], standings[assessment.code], rules), **shared)
        for assessment in rated
    ]
