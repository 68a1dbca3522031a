"""After an upgrade the steps of plans and the stored to-dos follow the new version, without anybody acting."""

from collections.abc import Sequence
from typing import Any

from django.db import DEFAULT_DB_ALIAS, connection, transaction
from django.db.migrations.executor import MigrationExecutor

from evaluation.core import todos
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.steps import write_steps


def refresh_todos(*, using: str, plan: Sequence[object] = (), **_signal: Any) -> None:
    """post_migrate handler. The rules read today's models, so it waits until every migration is applied."""
    if not plan or using != DEFAULT_DB_ALIAS:
        return
    executor = MigrationExecutor(connection)
    if executor.migration_plan(executor.loader.graph.leaf_nodes()):
        return
    for year in Plan.objects.all():
        with transaction.atomic():
            if year.published_at:
                write_steps(year)
            todos.refresh(Assessment, Assessment.objects.filter(plan=year).values_list("pk", flat=True))
            todos.refresh(Plan, [year.pk])
