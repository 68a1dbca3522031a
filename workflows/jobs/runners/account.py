"""Deletes expired sessions and old sign-in logs, and seals the audit log every day."""

from datetime import timedelta

from axes.models import AccessFailureLog, AccessLog
from django.utils import timezone

from evaluation.administration.account.sessions import SessionStore
from evaluation.administration.log.sealing import seal_log
from evaluation.base.core import jobs
from evaluation.base.roster.models import Congress
from workflows.jobs.registry import Style, runner
from workflows.jobs.sweeper import on_sweep
from workflows.jobs.work import Work, for_each

RETENTION = timedelta(days=183)  # 网络安全法: logs are kept for at least six months


@on_sweep
def forget_sign_ins() -> None:
    SessionStore.clear_expired()
    for log in (AccessFailureLog, AccessLog):
        log.objects.filter(attempt_time__lt=timezone.now() - RETENTION).delete()


@on_sweep
def seal_every_day() -> None:
    jobs.enqueue(kind="log.seal", key=f"log-seal:{timezone.localdate()}", congress_id=None)


@runner("log.seal", style=Style.LONG, bulk=True)
def seal_logs(work: Work) -> None:
    for_each(list(Congress.objects.order_by("pk")), seal_log, work)
