"""Brings the steps of existing plans and the stored to-dos up to date after an upgrade."""

from collections.abc import Sequence
from typing import Any, TextIO

from django.db import DEFAULT_DB_ALIAS, connection, transaction
from viewflow.workflow.models import Process

from evaluation.base.core import todos
from evaluation.base.core.installation.schema import lacks_migrations
from evaluation.base.roster.models import Congress
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.steps import write_steps
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State as SuggestionState
from workflows.position import follow, start_anew

REPORT_EVERY = 100  # plans; a city's ten years take some minutes


def refresh_todos(*, using: str, plan: Sequence[object] = (), stdout: TextIO | None = None, **_signal: Any) -> None:
    """Rewrite the steps and to-dos of all plans. This receives `post_migrate`.

    It does nothing until all migrations are applied, because the to-do rules use the current models.
    """
    if using != DEFAULT_DB_ALIAS or not (plan or _without_process()):
        return
    if lacks_migrations(using):
        return
    for congress in Congress.objects.all():
        mark_namesakes(congress)  # earlier releases did not store namesakes' marks for each term
    years = Plan.objects.all()
    for number, year in enumerate(years, 1):
        if stdout and number % REPORT_EVERY == 0:
            stdout.write(f"  Updating to-dos: plan {number} of {len(years)}\n")
        with transaction.atomic():
            if year.published_at:
                write_steps(year)
            todos.refresh(Assessment, Assessment.objects.filter(plan=year).values_list("pk", flat=True))
            follow(year.pk)
            todos.refresh(Plan, [year.pk])
    with transaction.atomic():
        unacknowledged = Suggestion.objects.filter(state=SuggestionState.HANDED_OVER)
        todos.refresh(Suggestion, unacknowledged.values_list("pk", flat=True))
    for stranded in Plan.objects.filter(pk__in=_without_process()):
        with transaction.atomic():
            start_anew(stranded)


def _without_process() -> list[int]:
    """Return the IDs of active plans that have no process, as is the case after conversion from the first release."""
    if not {"plan_plan", "viewflow_process"} <= set(connection.introspection.table_names()):
        return []
    seeds = Process.objects.filter(seed_object_id__isnull=False).values("seed_object_id")
    under_way = Plan.objects.filter(state__in=(PlanState.RUNNING, PlanState.SEALED))
    return list(under_way.exclude(pk__in=seeds).values_list("pk", flat=True))
