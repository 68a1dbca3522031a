from typing import Any, cast

from django.apps import apps
from django.core.management.base import no_translations
from django.core.management.commands import migrate
from django.db import connections, transaction
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.operations import RunPython, RunSQL
from django.db.migrations.state import ProjectState

OURS = ("workflows", "evaluation", "voting")  # the steps of others do nothing to an empty database


class Command(migrate.Command):
    """Gives an empty database all its tables at once, as the models say, and notes every migration as applied.

    Django renders all models anew after each of two hundred steps: an office would wait half a minute for its first
    start. `tests/config/test_migrate.py` holds that both ways make the same tables.
    """

    @no_translations
    def handle(self, *args: Any, **options: Any) -> None:
        connection = connections[options["database"]]
        connection.prepare_database()
        everything = not (options["app_label"] or options["plan"] or options["check_unapplied"] or options["fake"])
        if everything and not connection.introspection.table_names():
            # all of it or nothing; SQLite turns its checks off before a transaction only
            with connection.constraint_checks_disabled(), transaction.atomic(using=connection.alias):
                self._make_all_tables(MigrationExecutor(connection))
        super().handle(*args, **options)

    def _make_all_tables(self, executor: MigrationExecutor) -> None:
        self.verbosity = 0
        self.sync_apps(executor.connection, executor.loader.migrated_apps)
        executor.recorder.ensure_schema()
        for migration, _backwards in executor.migration_plan(executor.loader.graph.leaf_nodes()):
            if type(migration).__module__.startswith(OURS):
                self._run_custom_operations(executor, migration.operations)
            executor.recorder.record_applied(migration.app_label, migration.name)

    def _run_custom_operations(self, executor: MigrationExecutor, operations: Any) -> None:
        with executor.connection.schema_editor() as editor:
            for operation in operations:
                if isinstance(operation, RunSQL):
                    operation.database_forwards("", editor, ProjectState(), ProjectState())
                elif isinstance(operation, RunPython):
                    operation.code(cast("Any", apps), editor)
