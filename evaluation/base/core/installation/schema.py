"""Whether a database has the tables of this version."""

from django.db import connections
from django.db.migrations.executor import MigrationExecutor


def lacks_migrations(alias: str) -> bool:
    """Whether migrations of this version are missing in this database."""
    executor = MigrationExecutor(connections[alias])
    return bool(executor.migration_plan(executor.loader.graph.leaf_nodes()))
