"""How the site is: for programs that watch it, and in sentences for whoever looks after it."""

from workflows.health.probes import HealthMiddleware, healthz, metrics, readyz
from workflows.health.runs import backed_up, is_backed_up_since, key_replaced, last_run, record_sweep
from workflows.health.signs import (
    HealthCheck,
    backup_sign,
    further_signs,
    health_checks,
    jobs_now,
    overdue_backup,
    worth_a_notice,
)

__all__ = [
    "HealthCheck",
    "HealthMiddleware",
    "backed_up",
    "backup_sign",
    "further_signs",
    "health_checks",
    "healthz",
    "is_backed_up_since",
    "jobs_now",
    "key_replaced",
    "last_run",
    "metrics",
    "overdue_backup",
    "readyz",
    "record_sweep",
    "worth_a_notice",
]
