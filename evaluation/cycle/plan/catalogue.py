"""The papers of a plan that can be made now."""

from collections.abc import Iterator
from functools import partial

from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry, Offer, deferred_papers, plan_papers
from evaluation.cycle.plan.papers.scheme import deferral, mobilisation_notice
from evaluation.cycle.plan.states import PlanState, Stage


@plan_papers.register(order=20, stage=Stage.DEPLOYMENT)
def mobilisation(plan: Plan) -> Iterator[Entry]:
    if Stage.DEPLOYMENT not in plan.on_paper and plan.state != PlanState.SENT_DOWN:  # else this notice never went out
        yield Entry("mobilisation", "mobilisation_notice", "", partial(mobilisation_notice, plan))


@deferred_papers.register(order=10)
def deferrals(assessment: Assessment) -> Iterator[Offer]:
    yield Offer("deferral", partial(deferral, assessment))
