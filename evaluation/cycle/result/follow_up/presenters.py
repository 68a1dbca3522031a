"""What a result's page says about what follows it."""

from dataclasses import dataclass

from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.relations import reader, stands_to
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.result.follow_up.queries import talks_visible_to
from evaluation.cycle.result.follow_up.transitions import PUBLISH, RECORD_TALK
from evaluation.cycle.result.grading.poor_results import is_poor_result, passed_again
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.second_report.presenters import SecondReport, second_report_after
from evaluation.cycle.result.second_report.queries import has_second_reports


@dataclass(frozen=True, slots=True)
class FollowUp:
    rectifies: bool
    talks: bool
    reports_again: bool
    publishes: bool = False
    second_report: SecondReport | None = None


def follow_up_of(result: Result, rules: Rules, by: Membership) -> FollowUp:
    reads = stands_to(result.assessment, reader(by))
    return FollowUp(
        rectifies=reads and has_step(result.assessment.plan, Stage.RECTIFICATION),
        talks=reads and (allowed(by, RECORD_TALK, result) or talks_visible_to(by).filter(result=result).exists()),
        reports_again=reads
        and "report_again" in rules.after_poor
        and is_poor_result(result, rules)
        and not passed_again([result.assessment.repeats or result.assessment]),
        publishes=(result.publication_id is not None or rules.published_later)
        and allowed(by, PUBLISH, result.assessment.plan),
        second_report=second_report_after(result, by) if reads and has_second_reports(result.assessment.plan) else None,
    )
