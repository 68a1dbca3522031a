"""When the background work and the last backup ran."""

from datetime import datetime

from django.utils import timezone

from evaluation.base.core.models import LastRun

NEW_KEY = "backup_key"  # on record from when the key is replaced until the next backup


def record_sweep() -> None:
    """The background work is alive: called in every sweep."""
    _record_run("sweep")


def backed_up(at: datetime | None = None) -> None:
    """Called after every backup, and after a restore with the time of its backup."""
    _record_run("backup", at)
    LastRun.objects.filter(name=NEW_KEY).delete()


def is_backed_up_since(seconds: float) -> bool:
    return last_run("backup") >= seconds


def key_replaced() -> None:
    """The backups so far need a key that may be lost."""
    _record_run(NEW_KEY)


def _record_run(what: str, at: datetime | None = None) -> None:
    LastRun.objects.update_or_create(name=what, defaults={"at": at or timezone.now()})


def last_run(what: str) -> float:
    """When, in seconds since 1970; 0: never."""
    last = LastRun.objects.filter(name=what).first()
    return last.at.timestamp() if last else 0
