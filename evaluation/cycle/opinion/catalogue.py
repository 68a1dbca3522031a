"""The papers about opinions that can be made now."""

from collections.abc import Iterator
from functools import partial

from evaluation.cycle.opinion.papers import forums_held, opinion_form, visit_record, visits_of
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry, Offer, departed_papers, deputy_papers, plan_papers
from evaluation.cycle.plan.states import Stage


@plan_papers.register(order=30, stage=Stage.OPINIONS)
def forums(plan: Plan) -> Iterator[Entry]:
    for number, (place, make_record) in enumerate(forums_held(plan), 1):
        yield Entry(f"forum_record-{number}", "forum_record", place, make_record)


@deputy_papers.register(order=20, stage=Stage.OPINIONS)
def opinions(assessment: Assessment) -> Iterator[Offer]:
    yield Offer("opinion_form", partial(opinion_form, assessment))


@deputy_papers.register(order=22, stage=Stage.OPINIONS, kinds={"visit_record"})
@departed_papers.register(order=22, stage=Stage.OPINIONS)
def collected(assessment: Assessment) -> Iterator[Offer]:
    """What was released counts in the year's report, also once the deputy has left the list."""
    for number, visit in enumerate(visits_of(assessment), 1):
        yield Offer("visit_record", partial(visit_record, assessment, visit), f"-{number}")
