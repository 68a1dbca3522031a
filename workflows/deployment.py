"""Launches a published plan: opens a report for each deputy, and carries over what last year left open."""

from collections.abc import Sequence

from django.db.models import Exists, OuterRef, QuerySet, TextField, Value
from django.db.models.functions import Cast, Concat

from evaluation.base.core import jobs
from evaluation.base.core.models import Job
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion.actions.carrying import carry_over_opinions
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step, steps_of
from evaluation.cycle.rectification.actions.lists import carry_over_items
from evaluation.cycle.report.actions import open_reports

AT_ONCE = 100  # in a plan with more deputies than this, a worker carries the items over
_KEY = "deploy:"  # the job's key is this prefix and the plan's ID


def deploy(plan: Plan) -> None:
    """Open a report for each deputy who takes part, and carry their unresolved items over."""
    everybody, system = list(taking_part(plan)), system_membership(plan.congress)
    if len(everybody) <= AT_ONCE:
        deploy_some(everybody, system)
    else:
        if has_step(plan, Stage.DRAFTING):
            open_reports(assessments=everybody, by=system)
        jobs.enqueue(kind="plan.deploy", key=f"{_KEY}{plan.pk}", congress_id=plan.congress_id, facts={"plan": plan.pk})


def deploy_newcomers(plan: Plan) -> bool:
    """Launch the plan for deputies who were added after its publication, and return whether there were any."""
    if coming := list(taking_part(plan).filter(report=None)) if has_step(plan, Stage.DRAFTING) else []:
        deploy_some(coming, system_membership(plan.congress))
    return bool(coming)


def unfinished_deployment(plan: Plan) -> Job | None:
    return _unfinished(f"{_KEY}{plan.pk}").first()


def is_deploying() -> Exists:
    """Return an annotation for a queryset of plans: whether the plan's launch job is unfinished."""
    return Exists(_unfinished(Concat(Value(_KEY), Cast(OuterRef("pk"), TextField()), output_field=TextField())))


def _unfinished(key: str | Concat) -> QuerySet[Job]:
    return Job.objects.filter(key=key).exclude(state=Job.State.DONE)


def deploy_some(assessments: Sequence[Assessment], system: Membership) -> None:
    """Open reports and carry over open items and opinions for these deputies, who must all belong to one plan."""
    if not assessments:
        return
    stages = {step.stage for step in steps_of(assessments[0].plan)}
    if Stage.DRAFTING in stages:
        open_reports(assessments=assessments, by=system)
    if Stage.DEPLOYMENT in stages:
        carry_over_items(assessments=assessments, by=system)
    if Stage.OPINIONS in stages and assessments[0].plan.is_year:
        carry_over_opinions(assessments=assessments, by=system)
