"""Results from one count alone. Today's code makes them from the joint count of a meeting."""

from dataclasses import replace

from evaluation.meeting.count.joint import JointCount
from evaluation.meeting.count.standings import standing_of
from evaluation.meeting.models import RecordedTally
from evaluation.meeting.recorded import graded, rows_of
from evaluation.opinion.states import Nature
from evaluation.plan.models import Assessment
from evaluation.plan.parameters import Rules
from evaluation.result.grading.from_count import make_result
from evaluation.result.models import Result
from evaluation.result.raised.gathering import passed_on
from evaluation.roster.models import Membership
from voting.specs import CertifiedTally, QuestionTally


def from_poll(assessment: Assessment, count: CertifiedTally, asked: QuestionTally, rules: Rules) -> tuple[Result, bool]:
    """`make_result` for one question of a lone poll."""
    signed = replace(count, subjects=tuple(subject for subject in count.subjects if subject.ref == asked.ref))
    return make_result(assessment, _alone(signed, rules, f"poll:{count.code}"), rules, (None, None), None)


def from_tally(tally: RecordedTally, rules: Rules, by: Membership) -> list[tuple[Result, bool]]:
    """`make_result` for each row of a lone recorded tally."""
    joint = _alone(graded(tally), rules, f"tally:{tally.pk}")
    return [make_result(row.assessment, joint, rules, (tally, tally), by) for row in rows_of(tally)]


def _alone(count: CertifiedTally, rules: Rules, source: str) -> JointCount:
    standings = {subject.ref: standing_of(subject.outcome, rules) for subject in count.subjects}
    return JointCount(standings, [count], source, {subject.ref: subject.outcome.count for subject in count.subjects})


def praise_given(assessment: Assessment) -> tuple[str, ...]:
    """What voters praised, each once and in the words that were passed on."""
    return _wordings(assessment, Nature.PRAISE)


def general_opinions(assessment: Assessment) -> tuple[str, ...]:
    """The same for what was passed on as neither praise nor a problem or suggestion."""
    return _wordings(assessment, Nature.OTHER)


def _wordings(assessment: Assessment, nature: Nature) -> tuple[str, ...]:
    entries = passed_on([assessment.pk])[assessment.pk]
    return tuple(dict.fromkeys(raised.wording for raised in entries if raised.nature == nature))
