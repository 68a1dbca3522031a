"""Health checks: for administrators on the status page, and for monitoring programs over HTTP."""

import platform
import shutil
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cache
from http import HTTPStatus
from pathlib import Path
from secrets import token_hex
from time import time

from django.conf import settings
from django.core.files.base import ContentFile
from django.core.files.storage import FileSystemStorage, default_storage
from django.db import DatabaseError, Error, connection
from django.db.models import Count, Min, Q
from django.http import HttpRequest, HttpResponse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from documents.disk import LEAST_FREE, is_short_of_room
from evaluation.base.core.calendar import missing_year
from evaluation.base.core.installation import damage
from evaluation.base.core.installation.clock import RESUMED, SWEEP, is_date_in_doubt, read_clock, record_run
from evaluation.base.core.installation.schema import lacks_migrations
from evaluation.base.core.models import Job, LastRun
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.accounts.keepers import highest_congresses, most_administered
from voting.keys.network import unreachable_holders
from voting.models import Poll
from voting.states import State
from workflows.hooks import BACKUP_CHECKS
from workflows.real_data import holds_real_data
from workflows.sleep_watch import SleepWatch

# -- The times of the last sweep and the last backup.


NEW_KEY = "backup_key"  # this `LastRun` exists from a change of the backup key until the next backup


def record_sweep() -> None:
    """Record that background work is running. Every sweep calls this."""
    if abs(time() - last_run(SWEEP)) >= LONGEST_SILENCE:
        record_run(RESUMED)
    record_run(SWEEP)


def backed_up(at: datetime | None = None) -> None:
    """Record a backup. After a restore, call this with the time of the restored backup."""
    record_run("backup", at)
    LastRun.objects.filter(name=NEW_KEY).delete()


def is_backed_up_since(seconds: float) -> bool:
    return last_run("backup") >= seconds


def last_backup_for_key_in_use() -> datetime | None:
    """Return when a backup file was last saved, unless the key has been replaced since."""
    runs = _last_runs(None)
    return None if NEW_KEY in runs else runs.get("backup")


def key_replaced() -> None:
    """Record that the backup key was replaced. Earlier backups need the old key, which may be lost."""
    record_run(NEW_KEY)


def last_run(what: str) -> float:
    """Return the Unix time of the named `LastRun`, or 0 if there is none."""
    last = _last_runs(None).get(what)
    return last.timestamp() if last else 0


@once_per_page
def _last_runs(_of_all: None) -> dict[str, datetime]:
    return dict(LastRun.objects.values_list("name", "at"))


# -- The checks, each with a message and a remedy.


LONGEST_SILENCE = 180  # seconds; a sweep comes every few seconds
OLDEST_BACKUP = 8 * 86400  # seconds: a weekly backup, and one day of grace
LONGEST_WAIT = 900  # seconds; the year's papers of a county take some minutes
STARTED = time()
SLEEP = SleepWatch()  # started by the web server
FAILED = Q(state__in=(Job.State.FAILED, Job.State.UNCERTAIN))


@dataclass(frozen=True, slots=True)
class HealthCheck:
    """The result of one check. `words` is its message, `now` the remedy, and `page` the URL name for the remedy."""

    name: str
    well: bool
    words: str | Promise
    now: str | Promise = ""
    page: str = ""


def health_checks() -> Iterator[HealthCheck]:
    """Yield the checks for faults that stop all work. They are fast enough for the home page."""
    free = shutil.disk_usage(settings.DATA_DIR).free
    yield HealthCheck(
        "disk",
        free >= LEAST_FREE,
        _("%(gigabytes).1f GB free for documents, images and votes.") % {"gigabytes": free / 1024**3},
        _("Free up space on the disk with the data folder, or contact your IT department."),
    )
    yield HealthCheck(
        "sweep",
        (silent := _seconds_since_sweep()) < LONGEST_SILENCE,
        _("Reminders, documents and deadlines are being processed.")
        if silent < LONGEST_SILENCE
        else _("Reminders, documents and deadlines are not being processed."),
        _("Restart the system. On a server, start duty-beat and duty-sweeper."),
    )


def slow_checks(*, may_back_up: bool = False) -> Iterator[HealthCheck]:
    """Yield the slower checks, which the home page does not run."""
    jobs = job_statistics()
    # Jobs that fell due while the computer was off or asleep are not late until it has had time to run them.
    waits = min(jobs["oldest"], abs(time() - last_run(RESUMED)), _awake_for()) < LONGEST_WAIT or is_date_in_doubt()
    yield HealthCheck(
        "delays",
        waits,
        _("No jobs are delayed.") if waits else _("Jobs waiting: %(count)s.") % {"count": jobs["waiting"]},
        _("Wait a few minutes. If nothing changes, restart the system."),
    )
    yield HealthCheck(
        "failures",
        not jobs["failed"],
        _("No jobs have failed.") if not jobs["failed"] else _("Failed jobs: %(count)s.") % {"count": jobs["failed"]},
        _("The reason is in the log. Contact the person who installed the system."),
    )
    if not isinstance(default_storage, FileSystemStorage):
        failure = _storage_failure()
        yield HealthCheck(
            "storage",
            not failure,
            _("File storage is not responding, or refuses files: %(reason)s") % {"reason": failure}
            if failure
            else _("File storage is working."),
            _("Contact the person who maintains it. Uploads and documents will work again as soon as it is back."),
        )
    if settings.KEY_HOLDERS:
        away = ", ".join(unreachable_holders())
        yield HealthCheck(
            "keys",
            not away,
            _("Machines that hold voting keys are not responding: %(machines)s.") % {"machines": away}
            if away
            else _("All machines that hold voting keys are responding."),
            _("Ask your IT department to check duty-keys there. Do not restart the other machines until it is back."),
        )
    if (clock := read_clock()).is_in_doubt:
        day = date_format(timezone.localdate(clock.believed))
        yield HealthCheck(
            "date",
            well=False,
            words=_("The computer's date has jumped from %(day)s.") % {"day": day},
            now=_("Correct it, or confirm it on the home page."),
            page="my_todos",
        )
    yield from backup_checks(may_save=may_back_up)
    yield _holidays_check()
    yield _versions_check()


def _versions_check() -> HealthCheck:
    versions = {
        "release": settings.RELEASE,
        "python": platform.python_version(),
        "database": f"{connection.display_name} {'.'.join(map(str, connection.get_database_version()))}",
    }
    return HealthCheck(
        "versions", well=True, words=_("Version %(release)s, on Python %(python)s and %(database)s.") % versions
    )


def _holidays_check() -> HealthCheck:
    today = timezone.localdate()
    missing = missing_year(today)
    message = (
        _(
            "The holiday arrangement for %(year)s has not been entered. "
            "Only statutory holidays and weekends count as days off."
        )
        if missing
        else _("The holiday arrangement for %(year)s is known.")
    )
    remedy = _("Enter the State Council's notice.")
    return HealthCheck("holidays", not missing, message % {"year": missing or today.year}, remedy, "holidays")


def backup_checks(*, may_save: bool) -> Iterator[HealthCheck]:
    if not settings.KEEPS_COPIES:
        yield last_backup_check(may_save=may_save)
    for sign in (sign for signs in BACKUP_CHECKS.values() for sign in signs()):
        yield sign if may_save else replace(sign, page="")


def last_backup_check(*, may_save: bool = False) -> HealthCheck:
    runs = _last_runs(None)
    remedy, page = (_("Save a backup now."), "back_up") if may_save else (_who_backs_up(), "")
    if (saved := runs.get("backup")) is None:
        return HealthCheck(
            "backup", well=False, words=_("The system has not been backed up yet."), now=remedy, page=page
        )
    message = (
        _("The backup key has been replaced. The last backup (%(day)s) opens only with an earlier key.")
        if NEW_KEY in runs
        else _("Last backup: %(day)s.")
    )
    well = NEW_KEY not in runs and abs(time() - saved.timestamp()) < OLDEST_BACKUP
    return HealthCheck("backup", well, message % {"day": date_format(timezone.localtime(saved))}, remedy, page)


def _who_backs_up() -> str | Promise:
    """Return the advice on who can make a backup in this installation."""
    administered = most_administered()
    if administered == highest_congresses().count():
        return (
            _("The administrator of all the highest offices saves one under Settings.")
            if administered > 1
            else _("The highest office's administrator saves one under Settings.")
        )
    if administered and not settings.BEHIND_PROXY:
        return _("An administrator of a highest office saves one under Settings, at the computer that runs the system.")
    return _("Ask the person who looks after the server to run the “back_up” command.")


def problems_to_report() -> list[HealthCheck]:
    """Return the failing checks that administrators should be notified of.

    Jobs that failed more than a day ago are ignored, and so are missing backups of demonstration data.
    """
    if time() - STARTED < LONGEST_WAIT:  # a laptop that was off at night is still catching up
        return []
    failed_lately = Job.objects.filter(FAILED, finished_at__gt=timezone.now() - timedelta(days=1)).exists()
    passed_over = set() if failed_lately else {"failures"}
    if not holds_real_data():
        passed_over |= {sign.name for sign in backup_checks(may_save=False)}
    return [sign for sign in (*health_checks(), *slow_checks()) if not sign.well and sign.name not in passed_over]


def _storage_failure() -> str:
    """Write, read and delete a test file. Return the error message, or "" if the storage works."""
    content = token_hex(8).encode()
    try:
        name = default_storage.save(f"health/{content.decode()}", ContentFile(content))
        try:
            with default_storage.open(name) as file:
                return "" if file.read() == content else str(_("a file came back changed"))
        finally:
            default_storage.delete(name)
    except Exception as error:  # noqa: BLE001 - each kind of storage has errors of its own
        return str(error) or type(error).__name__


def _seconds_since_sweep() -> float:
    """Return the seconds since the last sweep. On a laptop, count from its start or wake-up if that was later."""
    since_sweep = abs(time() - last_run(SWEEP))  # in the future if the clock was set back
    return since_sweep if settings.BEHIND_PROXY else min(since_sweep, abs(time() - STARTED), _awake_for())


def _awake_for() -> float:
    """Return the seconds since the computer last woke from sleep."""
    return abs(time() - SLEEP.woke_at())


def job_statistics() -> dict[str, float]:
    waiting = Q(state=Job.State.WAITING, due_at__lte=timezone.now())
    # A failed nightly job stops counting after a day: no office can resolve it, and the next night's job replaces it.
    superseded = Q(congress=None, finished_at__lt=timezone.now() - timedelta(days=1))
    totals = Job.objects.aggregate(
        waiting=Count("pk", filter=waiting),
        since=Min("due_at", filter=waiting),
        failed=Count("pk", filter=FAILED & ~superseded),
    )
    oldest = (timezone.now() - totals["since"]).total_seconds() if totals["since"] else 0
    return {"waiting": totals["waiting"], "oldest": oldest, "failed": totals["failed"]}


# -- Endpoints for monitoring: `/healthz` (liveness), `/readyz` (readiness) and, from localhost only, `/metrics`.
#
# They are answered before all other middleware, because probes use neither the site's host name nor HTTPS.


LOOPBACK = ("127.0.0.1", "::1")


@cache
def _migrated() -> bool:
    """Return True, or raise DatabaseError if migrations are missing. Raising keeps a failure out of the cache."""
    if lacks_migrations(connection.alias):
        raise DatabaseError
    return True


def healthz(_request: HttpRequest) -> HttpResponse:
    return _plain("ok")


def readyz(_request: HttpRequest) -> HttpResponse:
    """Answer 200 if this server can serve pages, or 503 so that the proxy stops sending it requests."""
    if damage.is_marked():
        return _plain("the database is damaged", 503)
    try:
        with connection.cursor() as cursor:
            cursor.execute("SELECT 1")
        _migrated()
    except Error:
        return _plain("the database does not answer, or is not migrated", 503)
    if is_short_of_room():
        return _plain("the disk is full", 503)
    return _plain("ready")


def metrics(request: HttpRequest) -> HttpResponse:
    """Return metrics in Prometheus format. Only direct requests from localhost are answered."""
    if request.META.get("REMOTE_ADDR") not in LOOPBACK or "X-Forwarded-For" in request.headers:
        return _plain("ask on the machine itself", 404)
    figures: dict[str, float] = {
        "duty_disk_free_bytes": shutil.disk_usage(settings.DATA_DIR).free,
        "duty_server_errors_total": _error_counter_file().stat().st_size if _error_counter_file().exists() else 0,
        "duty_database_up": 0,
    }
    if settings.KEY_HOLDERS:
        figures["duty_key_holders_down"] = len(unreachable_holders())
    with suppress(Error):
        jobs = job_statistics()
        figures |= {
            "duty_database_up": 1,
            "duty_seconds_since_sweep": abs(time() - last_run(SWEEP)),
            "duty_jobs_waiting": jobs["waiting"],
            "duty_oldest_job_seconds": jobs["oldest"],
            "duty_jobs_failed": jobs["failed"],
            "duty_votes_open": Poll.objects.filter(state=State.OPEN).count(),
        }
    return _plain("\n".join(f"{name} {value:.0f}" for name, value in figures.items()))


def _error_counter_file() -> Path:
    """Return the file whose size counts server errors. Each process appends a byte per error, without any lock."""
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
            with suppress(OSError), _error_counter_file().open("ab") as tally:  # the disk may be full
                tally.write(b".")
        return response
