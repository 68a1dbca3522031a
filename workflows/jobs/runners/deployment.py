"""In a large plan, a worker carries last year's items over."""

from django.db import transaction

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import PlanState
from workflows.deployment import deploy_some
from workflows.jobs.registry import Style, runner
from workflows.jobs.work import Work

BATCH = 25  # deputies in one transaction


@runner("plan.deploy", style=Style.LONG, attempts=1000)  # hourly for six weeks: no button starts it again
def deploy_the_rest(work: Work) -> None:
    """In batches, so that the office sees progress and can work on the plan meanwhile. Repeating one does nothing."""
    plan = Plan.objects.get(pk=work.facts["plan"])
    everybody, system = list(taking_part(plan).values_list("pk", flat=True)), system_membership(plan.congress)
    for done in range(0, len(everybody), BATCH):
        work.progress(done, len(everybody))
        with transaction.atomic():
            if not Plan.objects.select_for_update(no_key=True).filter(pk=plan.pk, state=PlanState.RUNNING):
                return  # cancelled meanwhile
            deploy_some(list(taking_part(plan).filter(pk__in=everybody[done : done + BATCH])), system)
