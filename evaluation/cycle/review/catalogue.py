"""The papers of a review that can be made now."""

from collections.abc import Iterator
from functools import partial

from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry, Offer, deputy_papers, plan_papers
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.review.papers import investigation_report, rating_rounds
from evaluation.cycle.review.states import ReviewStep


@deputy_papers.register(order=5, stage=Stage.INVESTIGATION, kinds={"investigation_report"})
def investigation(assessment: Assessment) -> Iterator[Offer]:
    for recorded in assessment.review_steps.filter(step=ReviewStep.INVESTIGATION):
        yield Offer("investigation_report", partial(investigation_report, recorded))


@plan_papers.register(order=60, stage=Stage.RATING_AGAIN)
def rounds(plan: Plan) -> Iterator[Entry]:
    """Yield the table of all ratings, once a result is known."""
    if taking_part(plan).filter(result__notified_at__isnull=False).exists():
        yield Entry("rounds", "rating_rounds", "", partial(rating_rounds, plan))
