"""Programs ask `/healthz` (does it answer?), `/readyz` (can it work?) and, on the machine itself, `/metrics`.

These come before every other middleware: who asks has neither the site's name nor its encryption.
"""

import shutil
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from http import HTTPStatus
from pathlib import Path
from time import time

from django.conf import settings
from django.db import DatabaseError, Error, connection
from django.http import HttpRequest, HttpResponse

from evaluation.base.core.installation.schema import lacks_migrations
from voting.keys.network import unreachable_holders
from voting.models import Poll
from voting.states import State
from workflows.health.runs import last_run
from workflows.health.signs import LEAST_FREE, jobs_now

LOOPBACK = ("127.0.0.1", "::1")


@cache
def _migrated() -> bool:
    """Raises while tables are missing, so that only the good answer is kept."""
    if lacks_migrations(connection.alias):
        raise DatabaseError
    return True


def healthz(_request: HttpRequest) -> HttpResponse:
    return _plain("ok")


def readyz(_request: HttpRequest) -> HttpResponse:
    """Whether pages can be answered: 503 takes this machine out of the proxy's turn."""
    try:
        with connection.cursor() as cursor:
            cursor.execute("SELECT 1")
        _migrated()
    except Error:
        return _plain("the database does not answer, or is not migrated", 503)
    if shutil.disk_usage(settings.DATA_DIR).free < LEAST_FREE:
        return _plain("the disk is full", 503)
    return _plain("ready")


def metrics(request: HttpRequest) -> HttpResponse:
    """In the format of Prometheus; figures only, and only for a program on this machine."""
    if request.META.get("REMOTE_ADDR") not in LOOPBACK or "X-Forwarded-For" in request.headers:
        return _plain("ask on the machine itself", 404)
    figures: dict[str, float] = {
        "duty_disk_free_bytes": shutil.disk_usage(settings.DATA_DIR).free,
        "duty_server_errors_total": _errors().stat().st_size if _errors().exists() else 0,
        "duty_database_up": 0,
    }
    if settings.KEY_HOLDERS:
        figures["duty_key_holders_down"] = len(unreachable_holders())
    with suppress(Error):
        jobs = jobs_now()
        figures |= {
            "duty_database_up": 1,
            "duty_seconds_since_sweep": abs(time() - last_run("sweep")),
            "duty_jobs_waiting": jobs["waiting"],
            "duty_oldest_job_seconds": jobs["oldest"],
            "duty_jobs_failed": jobs["failed"],
            "duty_votes_open": Poll.objects.filter(state=State.OPEN).count(),
        }
    return _plain("\n".join(f"{name} {value:.0f}" for name, value in figures.items()))


def _errors() -> Path:
    """One dot for each server error: all processes of a machine append to it, with no lock and no database."""
    return Path(settings.DATA_DIR) / "server-errors"


def _plain(words: str, status: int = 200) -> HttpResponse:
    return HttpResponse(f"{words}\n", content_type="text/plain", status=status, headers={"Cache-Control": "no-store"})


ANSWERS = {"/healthz": healthz, "/readyz": readyz, "/metrics": metrics}


class HealthMiddleware:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if answer := ANSWERS.get(request.path_info):
            return answer(request)
        response = self.get_response(request)
        if response.status_code >= HTTPStatus.INTERNAL_SERVER_ERROR:
            with suppress(OSError), _errors().open("ab") as tally:  # the disk may be full
                tally.write(b".")
        return response
