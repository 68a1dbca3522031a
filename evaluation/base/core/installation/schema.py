"""Checks whether a database's schema is up to date."""

from django.db import connections
from django.db.migrations.executor import MigrationExecutor


def lacks_migrations(alias: str) -> bool:
    """Return whether the database has unapplied migrations."""
    executor = MigrationExecutor(connections[alias])
    return bool(executor.migration_plan(executor.loader.graph.leaf_nodes()))
