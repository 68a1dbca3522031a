"""Tells programs and administrators whether the installation works."""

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

from evaluation.base.core.calendar import missing_year
from evaluation.base.core.installation import damage
from evaluation.base.core.installation.clock import RESUMED, SWEEP, is_date_in_doubt, read_clock, record_run
from evaluation.base.core.installation.schema import lacks_migrations
from evaluation.base.core.models import Job, LastRun
from evaluation.base.roster.accounts.keepers import highest_congresses, most_administered
from voting.keys.network import unreachable_holders
from voting.models import Poll
from voting.states import State
from workflows.hooks import COPY_SIGNS
from workflows.real_data import holds_real_data
from workflows.sleep_watch import SleepWatch

# -- When the background work and the last backup ran.


NEW_KEY = "backup_key"  # on record from when the key is replaced until the next backup


def record_sweep() -> None:
    """The background work is alive: called in every sweep."""
    if abs(time() - last_run(SWEEP)) >= LONGEST_SILENCE:
        record_run(RESUMED)
    record_run(SWEEP)


def backed_up(at: datetime | None = None) -> None:
    """Called after every backup, and after a restore with the time of its backup."""
    record_run("backup", at)
    LastRun.objects.filter(name=NEW_KEY).delete()


def is_backed_up_since(seconds: float) -> bool:
    return last_run("backup") >= seconds


def key_replaced() -> None:
    """The backups so far need a key that may be lost."""
    record_run(NEW_KEY)


def last_run(what: str) -> float:
    """When, in seconds since 1970; 0: never."""
    last = LastRun.objects.filter(name=what).first()
    return last.at.timestamp() if last else 0


# -- What is well and what is wrong, in sentences, with what to do about it.


LEAST_FREE = 500 * 1024 * 1024  # bytes: below that an evening's papers may not fit
LONGEST_SILENCE = 180  # seconds; a sweep comes every few seconds
OLDEST_BACKUP = 8 * 86400  # seconds; one a week, and a day for whoever makes it
LONGEST_WAIT = 900  # seconds; the year's papers of a county take some minutes
STARTED = time()
SLEEP = SleepWatch()  # the web server starts it
FAILED = Q(state__in=(Job.State.FAILED, Job.State.UNCERTAIN))


@dataclass(frozen=True, slots=True)
class HealthCheck:
    """`now`: what to do about it. `page`: the name of the URL at which it is done."""

    name: str
    well: bool
    words: str | Promise
    now: str | Promise = ""
    page: str = ""


def health_checks() -> Iterator[HealthCheck]:
    """What stops all work. Cheap enough for a home page."""
    free = shutil.disk_usage(settings.DATA_DIR).free
    yield HealthCheck(
        "disk",
        free >= LEAST_FREE,
        _("%(gigabytes).1f GB free for documents, images and votes.") % {"gigabytes": free / 1024**3},
        _("Free up space on the disk with the data folder, or contact your IT department."),
    )
    yield HealthCheck(
        "sweep",
        (silent := _silence()) < LONGEST_SILENCE,
        _("Reminders, documents and deadlines are being processed.")
        if silent < LONGEST_SILENCE
        else _("Reminders, documents and deadlines are not being processed."),
        _("Restart the system. On a server, start duty-beat and duty-sweeper."),
    )


def further_signs(*, may_back_up: bool = False) -> Iterator[HealthCheck]:
    """What takes longer to find out."""
    jobs = jobs_now()
    # what fell due while the computer was off or asleep is not late until there has been time for it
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
    if jumped_from := read_clock().jumped_from:
        day = date_format(timezone.localdate(jumped_from))
        yield HealthCheck(
            "date",
            well=False,
            words=_("The computer's date has jumped from %(day)s.") % {"day": day},
            now=_("Correct it, or confirm it on the home page."),
            page="my_todos",
        )
    yield from backup_signs(may_save=may_back_up)
    yield _holidays_sign()
    yield _versions_sign()


def _versions_sign() -> HealthCheck:
    versions = {
        "release": settings.RELEASE,
        "python": platform.python_version(),
        "database": f"{connection.display_name} {'.'.join(map(str, connection.get_database_version()))}",
    }
    return HealthCheck(
        "versions", well=True, words=_("Version %(release)s, on Python %(python)s and %(database)s.") % versions
    )


def _holidays_sign() -> HealthCheck:
    today = timezone.localdate()
    missing = missing_year(today)
    words = (
        _(
            "The holiday arrangement for %(year)s has not been entered. "
            "Only statutory holidays and weekends count as days off."
        )
        if missing
        else _("The holiday arrangement for %(year)s is known.")
    )
    remedy = _("Enter the State Council's notice.")
    return HealthCheck("holidays", not missing, words % {"year": missing or today.year}, remedy, "holidays")


def backup_signs(*, may_save: bool) -> Iterator[HealthCheck]:
    if not settings.KEEPS_COPIES:
        yield backup_sign(may_save=may_save)
    for sign in (sign for signs in COPY_SIGNS.values() for sign in signs()):
        yield sign if may_save else replace(sign, page="")


def backup_sign(*, may_save: bool = False) -> HealthCheck:
    runs = dict(LastRun.objects.filter(name__in=("backup", NEW_KEY)).values_list("name", "at"))
    remedy, page = (_("Save a backup now."), "back_up") if may_save else (_who_backs_up(), "")
    if (saved := runs.get("backup")) is None:
        return HealthCheck(
            "backup", well=False, words=_("The system has not been backed up yet."), now=remedy, page=page
        )
    words = (
        _("The backup key has been replaced. The last backup (%(day)s) opens only with an earlier key.")
        if NEW_KEY in runs
        else _("Last backup: %(day)s.")
    )
    well = NEW_KEY not in runs and abs(time() - saved.timestamp()) < OLDEST_BACKUP
    return HealthCheck("backup", well, words % {"day": date_format(timezone.localtime(saved))}, remedy, page)


def _who_backs_up() -> str | Promise:
    """Names only a way that somebody can take."""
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


def overdue_backup() -> list[HealthCheck]:
    """For the home page of whoever can save one. Not for made-up data."""
    unwell = [sign for sign in backup_signs(may_save=True) if not sign.well]
    return unwell if unwell and holds_real_data() else []


def worth_a_notice() -> list[HealthCheck]:
    """What is wrong, except for old failures, which stay on record for good, and for backups of made-up data."""
    if time() - STARTED < LONGEST_WAIT:  # a laptop that was off at night is still catching up
        return []
    failed_lately = Job.objects.filter(FAILED, finished_at__gt=timezone.now() - timedelta(days=1)).exists()
    passed_over = set() if failed_lately else {"failures"}
    if not holds_real_data():
        passed_over |= {sign.name for sign in backup_signs(may_save=False)}
    return [sign for sign in (*health_checks(), *further_signs()) if not sign.well and sign.name not in passed_over]


def _storage_failure() -> str:
    """Why a file could not be written, read back and deleted; empty if it could."""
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


def _silence() -> float:
    """Seconds since the last sweep. A laptop was off or asleep at night, so there it counts from the end of that."""
    since_sweep = abs(time() - last_run(SWEEP))  # a sweep in the future was before the clock was set back
    return since_sweep if settings.BEHIND_PROXY else min(since_sweep, abs(time() - STARTED), _awake_for())


def _awake_for() -> float:
    """Seconds since the computer last woke from sleep."""
    return abs(time() - SLEEP.woke_at())


def jobs_now() -> dict[str, float]:
    waiting = Q(state=Job.State.WAITING, due_at__lte=timezone.now())
    # a nightly job belongs to no office that could resolve it, and the next night does its work
    superseded = Q(congress=None, finished_at__lt=timezone.now() - timedelta(days=1))
    found = Job.objects.aggregate(
        waiting=Count("pk", filter=waiting),
        since=Min("due_at", filter=waiting),
        failed=Count("pk", filter=FAILED & ~superseded),
    )
    oldest = (timezone.now() - found["since"]).total_seconds() if found["since"] else 0
    return {"waiting": found["waiting"], "oldest": oldest, "failed": found["failed"]}


# -- Programs ask `/healthz` (does it answer?), `/readyz` (can it work?) and, on the machine itself, `/metrics`.
#
# These come before every other middleware: who asks has neither the site's name nor its encryption.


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
    if damage.is_marked():
        return _plain("the database is damaged", 503)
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
            "duty_seconds_since_sweep": abs(time() - last_run(SWEEP)),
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
