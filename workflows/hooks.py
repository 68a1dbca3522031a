"""A registry through which `config` adds health checks to the home page and the status page."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from workflows.health import HealthCheck

# Each function returns checks on the automatic backups and on their second location.
BACKUP_CHECKS: Registry[Callable[[], Iterable[HealthCheck]]] = Registry()
