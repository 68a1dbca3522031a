"""通报表扬, and what the report upward says of the choice."""

from collections.abc import Iterator
from functools import partial

from documents.facts.appraisal import Choice, CommendationNotice
from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.hooks import FINAL_STEPS, OUTSTANDING_DEPUTIES
from evaluation.cycle.archive.keeping.final_step import FinalStep, FinalSteps, step_name, was_downloaded
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import level_word, round_of
from evaluation.cycle.plan.papers.registry import Entry, plan_papers
from evaluation.cycle.plan.stages import flow_has
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.models import Result
from evaluation.outcomes.appraisal.commending.queries import PAPER_KEY, commendation_of, commended, day_corrected
from evaluation.outcomes.appraisal.models import Commendation
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.queries import has_points
from evaluation.work.duty.models import DutyYear


def _commendation_in(plan: Plan) -> Commendation | None:
    if not flow_has(plan, Stage.COMMENDATION):
        return None
    return commendation_of(plan.congress_id, plan.year, plan.term_id)


@OUTSTANDING_DEPUTIES.register
def choice_of(plan: Plan) -> Choice | None:
    """Return whom a meeting chose in the year of this plan, if anybody."""
    commendation = _commendation_in(plan)
    mandates = commended(commendation) if commendation and commendation.decided_by else []
    if commendation is None or not mandates:
        return None
    levels = dict.fromkeys(level_word(mandate.level, plan) for mandate in mandates)
    return Choice(
        names=tuple(mandate.distinct_name for mandate in mandates),
        deputies=f"{'、'.join(levels)}人大代表",
        year=plan.year,
        decided_by=commendation.decided_by,
        decided_on=commendation.decided_on,
    )


@plan_papers.register(order=85)
def _notice(plan: Plan) -> Iterator[Entry]:
    if choice := choice_of(plan):
        yield Entry(PAPER_KEY, "commendation", "", partial(commendation_notice, plan, choice))


def choice_name(commendation: Commendation | None) -> str:
    """Return a name that changes whenever another choice is recorded."""
    if commendation is None:
        return ""
    chosen = sorted(commendation.mandates.values_list("pk", flat=True))
    return step_name(commendation.decided_by, commendation.decided_on, chosen)


@FINAL_STEPS.register
def _final_notice(plan: Plan) -> FinalSteps:
    commendation = _commendation_in(plan)
    return {PAPER_KEY: FinalStep(choice_name(commendation), was_downloaded)} if commendation else {}


def commendation_notice(plan: Plan, choice: Choice) -> CommendationNotice:
    commendation = Commendation.objects.get(congress=plan.congress_id, year=plan.year, term=plan.term_id)
    seats = Mandate.objects.filter(deputy__in=commendation.mandates.values("deputy"))
    points = YearScore.objects.filter(has_points(plan.congress_id, [plan.year]), year=plan.year, mandate__in=seats)
    attendance = DutyYear.objects.filter(year=plan.year, mandate__in=seats, invited__gt=0)
    return CommendationNotice(
        round=round_of(plan),
        made_on=choice.decided_on,
        choice=choice,
        by_results=Result.objects.filter(assessment__plan__year=plan.year, assessment__mandate__in=seats).exists(),
        by_records=points.exists() or attendance.exists(),
        corrects=day_corrected(commendation, PAPER_KEY),
    )
