"""The papers of a review that can be made now."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from documents.facts import KINDS
from documents.statements.count import day_words
from evaluation.cycle.archive.catalogue import deputies_of, meetings_of, of_deputy, of_meeting
from evaluation.cycle.archive.filing.use import ABOUT_A_RESULT
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry, Offer, deputy_papers, plan_papers
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.selection.proposal import heard_on
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.review.papers import investigation_report, rating_rounds
from evaluation.cycle.review.states import Step


@deputy_papers.register(order=5, stage=Stage.INVESTIGATION)
def investigation(assessment: Assessment) -> Iterator[Offer]:
    for recorded in assessment.review_steps.filter(step=Step.INVESTIGATION):
        yield Offer("investigation_report", partial(investigation_report, recorded))


@plan_papers.register(order=60, stage=Stage.RATING_AGAIN)
def further_ratings(plan: Plan) -> Iterator[Entry]:
    """The papers of the further meetings are filed with the review, so that its archive is whole."""
    if taking_part(plan).filter(result__notified_at__isnull=False).exists():
        yield Entry("rounds", "rating_rounds", "", partial(rating_rounds, plan))
    for again in plan.copies.single_meetings().exclude(state=PlanState.CANCELLED):
        for assessment in deputies_of(again):
            for entry in of_deputy(assessment):
                if entry.kind in ABOUT_A_RESULT:
                    day = day_words(heard_on(again))
                    yield replace(entry, about=f"{entry.about}，{day}", occasion=day)
        for meeting in meetings_of(again):
            yield from (entry for entry in of_meeting(meeting) if KINDS[entry.kind].filed)
