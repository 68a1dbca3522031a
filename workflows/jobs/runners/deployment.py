"""The job that carries last year's open items over into a large plan."""

from django.db import transaction

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import PlanState
from workflows.deployment import deploy_some
from workflows.jobs.registry import Style, runner
from workflows.jobs.work import Work

BATCH = 25  # deputies per transaction


# Retry hourly for about six weeks, because no button restarts this job.
@runner("plan.deploy", style=Style.LONG, attempts=1000)
def deploy_the_rest(work: Work) -> None:
    """Launch the plan in batches, so that the office can work on it meanwhile. Repeating a batch is harmless."""
    plan = Plan.objects.get(pk=work.facts["plan"])
    everybody, system = list(taking_part(plan).values_list("pk", flat=True)), system_membership(plan.congress)
    for done in range(0, len(everybody), BATCH):
        work.progress(done, len(everybody))
        with transaction.atomic():
            if not Plan.objects.select_for_update(no_key=True).filter(pk=plan.pk, state=PlanState.RUNNING):
                return  # the plan was cancelled meanwhile
            deploy_some(list(taking_part(plan).filter(pk__in=everybody[done : done + BATCH])), system)
