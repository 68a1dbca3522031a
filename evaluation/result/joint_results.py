"""Results of a vote that is not one plain grade in one hall: with criteria, scores, ranks, groups or a run-off."""

from typing import Any

from documents.speaking import in_chinese
from evaluation.meeting.joint_count import JointCount, joint_count, own_standings, signed_count
from evaluation.meeting.models import Meeting
from evaluation.meeting.queries import agenda_of, rules_of
from evaluation.meeting.recorded import tally_of
from evaluation.meeting.standings import Standing
from evaluation.meeting.tally_models import RecordedTally
from evaluation.plan.models import Assessment
from evaluation.plan.parameters import Rules
from evaluation.plan.wording import how_decided, warnings_words
from evaluation.result.errors import AlreadyNotified
from evaluation.result.making import ballot_figures, follow_tally, notify_again, store_counts
from evaluation.result.models import Result
from evaluation.result.states import ResultState
from evaluation.roster.models import Membership
from voting.errors import ResultAltered
from voting.rules import QuestionCount, bases_of
from voting.specs import CertifiedTally

SUMMED = ("due", "present", "issued", "returned", "valid", "invalid", "by_paper", "by_phone")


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
    return [_result(assessments[code], joint, rules, tallies, by) for code in joint.standings]


def _result(
    assessment: Assessment,
    joint: JointCount,
    rules: Rules,
    tallies: tuple[RecordedTally | None, RecordedTally | None],
    by: Membership,
) -> tuple[Result, bool]:
    standing, (tally, entered) = joint.standings[assessment.code], tallies
    figures = _figures(joint.counts, standing)
    known = Result.objects.select_for_update().filter(assessment=assessment).first()
    is_same = known is not None and all(getattr(known, name) == figure for name, figure in figures.items())
    if known is not None and known.counts_used == joint.sources:
        if not is_same or dict(known.grades.values_list("grade", "count")) != standing.counts:
            raise ResultAltered
        return known, False
    notified = known is not None and known.state != ResultState.GRADED
    if known is not None and notified and known.poll_code != figures["poll_code"]:
        raise AlreadyNotified
    source = {"tally": tally, "counts_used": joint.sources}
    result, _made = Result.objects.update_or_create(
        assessment=assessment, defaults={**figures, **_words(standing, figures, rules), **source}
    )
    store_counts(result, standing.counts)
    if tally and (known is None or known.tally_id != tally.pk):
        follow_tally(result, tally, rules, by, notified=notified)
    if notified and entered and entered.corrects_id and not is_same:
        notify_again(result, entered, rules, by)
    return result, True


def _figures(counts: list[CertifiedTally], standing: Standing) -> dict[str, Any]:
    ballots, line = [ballot_figures(count) for count in counts], standing.deciding
    return {
        **ballots[0],
        **{name: sum(each[name] for each in ballots) for name in SUMMED},
        "base": line.base,
        "abstained": line.abstained,
        "invalid_rows": line.invalid,
        "grade": standing.grade,
        "standing_json": standing.as_json(),
    }


def _words(standing: Standing, figures: dict[str, Any], rules: Rules) -> dict[str, str]:
    """Without an overall grade all criteria count together, so each person counts once for each."""
    line = standing.deciding
    counted = QuestionCount(tuple(line.counts), line.abstained, line.invalid)
    times = counted.total // figures["returned"]
    bases = bases_of(counted, due=figures["due"] * times, present=figures["present"] * times)
    with in_chinese():
        warnings = warnings_words([each for each in rules.warnings if each.applies(standing.counts, bases)])
        return {"rule_text": how_decided(rules), "warnings": warnings}


def own_figures(meeting: Meeting) -> list[Result]:
    """One meeting's own count in the shape of results, for the sheets that its scrutineers sign. Never saved."""
    count, rules, standings = signed_count(meeting), rules_of(meeting), own_standings(meeting)
    if count is None:
        return []
    with in_chinese():
        shared = {"tally": tally_of(meeting), "rule_text": how_decided(rules)}
    return [
        Result(assessment=item.assessment, **_figures([count], standings[item.assessment.code]), **shared)
        for item in agenda_of(meeting)
        if item.assessment.code in standings
    ]
