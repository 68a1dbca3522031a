"""When a laptop makes its copies. Nobody asks for them.

Every hour a job looks whether the data has changed, and if so makes a copy. The end of a vote and an erasure each leave
a request, which the next sweep answers. The site also looks just before a vote opens, and when it stops. No copy is
made while a vote is under way.
"""

import logging
import shutil
import time
from contextlib import suppress
from hashlib import sha256
from secrets import token_hex
from threading import Lock

from axes.models import AccessLog
from django.conf import settings
from django.db import connection, transaction
from django.db.models import QuerySet
from django.utils import timezone

from config.backups import copies, second_place, transfer
from config.backups.copies import Reason
from config.backups.damage import delete_what_was_set_aside
from config.backups.erasures import remember_erased
from config.backups.errors import DatabaseDamaged, NoRoom
from config.backups.keys import key_in_use, mark_of
from config.backups.repairing import note_secret_key, repair_from_copies
from documents.disk import is_disk_full
from evaluation.administration.log.models import LogSeal
from evaluation.base.core import jobs
from evaluation.base.core.installation import demonstration
from evaluation.base.core.installation.clock import is_date_in_doubt, record_run
from evaluation.base.core.models import Call, LastRun, Notice
from evaluation.base.roster.models import Congress
from evaluation.base.roster.transitions import ERASE_USER
from evaluation.cycle.archive.transitions import DESTROY
from evaluation.cycle.result.tally.transitions import CORRECT_TALLY, RECORD_TALLY
from voting.models import Poll
from voting.states import UNDER_WAY
from workflows.jobs.registry import Style, runner
from workflows.jobs.work import Work

COPY, DELIVER = "backup.copy", "backup.deliver"
NO_ROOM = "copy_no_room"  # in `LastRun`, from a copy that did not fit until the next one
REQUESTS = {Reason.ERASURE: "copy_erasure", Reason.COUNT: "copy_count"}  # in `LastRun`; the more urgent one first
AFTER_ACTION = {
    RECORD_TALLY.name: Reason.COUNT,
    CORRECT_TALLY.name: Reason.COUNT,
    ERASE_USER.name: Reason.ERASURE,
    DESTROY.name: Reason.ERASURE,
}
# These change on days on which nobody works, so they alone are no reason for a copy.
HOUSEKEEPING = (*transfer.REPLACEABLE, AccessLog, Notice, Call, LogSeal)
RETRY_SECONDS = 600  # after the second place has refused a copy
EARLIER_UPGRADE_COPIES = "before-upgrade"  # in the data folder, from earlier releases
LONGEST_WAIT_OF_VOTE = 10  # seconds, for a backup that is being made or delivered

logger = logging.getLogger(__name__)
_looking = Lock()


def on_event(action: str, **_signal: object) -> None:
    """Receive `event_logged`."""
    if reason := AFTER_ACTION.get(action):
        _request(reason)
    if action == ERASE_USER.name and settings.KEEPS_COPIES:
        transaction.on_commit(remember_erased, robust=True)


def after_vote(**_signal: object) -> None:
    """Receive `count_certified` and `poll_voided`."""
    _request(Reason.COUNT)


def before_vote(**_signal: object) -> None:
    """Receive `poll_opening`, and make a copy. Raises DatabaseDamaged; no other fault holds the vote up."""
    if not settings.KEEPS_COPIES or demonstration.is_unfinished():  # made-up votes run on a made-up clock
        return
    try:
        for _second in range(LONGEST_WAIT_OF_VOTE):
            with suppress(BlockingIOError):
                _copy_if_possible(wait=False)
                return
            time.sleep(1)
    except DatabaseDamaged:
        raise
    except Exception:
        logger.exception("no copy could be made before the vote")


def _request(reason: Reason) -> None:
    if settings.KEEPS_COPIES:
        record_run(REQUESTS[reason])


def _requests() -> QuerySet[LastRun]:
    return LastRun.objects.filter(name__in=REQUESTS.values())


def forget_requests() -> None:
    """After a restore: its copy holds the request that it was made for."""
    _requests().delete()


def votes_under_way() -> QuerySet[Poll]:
    return Poll.objects.filter(state__in=UNDER_WAY)


def plan_copy() -> None:
    """In every sweep: enqueue one job an hour, and one for each request."""
    if settings.KEEPS_COPIES and not votes_under_way().exists() and Congress.objects.exists():
        requested = "+".join(str(request.at.timestamp()) for request in _requests().order_by("name"))
        jobs.enqueue(kind=COPY, key=f"{COPY}:{timezone.localtime():%Y-%m-%dT%H}:{requested}", congress_id=None)


def plan_delivery() -> None:
    """In every sweep: enqueue a job if the second place is present and lacks a copy."""
    # a network folder may keep a sweep waiting, and must not keep the following ones too
    if not (settings.KEEPS_COPIES and key_in_use() and _looking.acquire(blocking=False)):
        return
    try:
        folder = second_place.present_folder()
        missing = second_place.missing_in(folder) if folder else []
    finally:
        _looking.release()
    if missing:
        attempt = f"{missing[-1].serial}:{mark_of(key_in_use())}:{folder}:{timezone.now().timestamp() // RETRY_SECONDS}"
        jobs.enqueue(kind=DELIVER, key=f"{DELIVER}:{sha256(attempt.encode()).hexdigest()}", congress_id=None)


def request_delivery() -> None:
    """Have a place that was just chosen served at once."""
    jobs.enqueue(kind=DELIVER, key=f"{DELIVER}:{token_hex()}", congress_id=None)


@runner(DELIVER, style=Style.LONG, bulk=True, on_any_date=True)
def deliver(_work: Work) -> None:
    copy_and_deliver()


@runner(COPY, style=Style.LONG, bulk=True, on_any_date=True)
def copy_if_due(_work: Work) -> None:
    _copy_if_possible()


def copy_and_deliver() -> None:
    """Give the second place the data as it is now. If no copy can be made, it still gets those that it lacks."""
    if not (settings.KEEPS_COPIES and Congress.objects.exists()):  # a job may have moved to a server with the data
        return
    try:
        _copy_if_possible()
    finally:
        with copies.alone():
            second_place.deliver_copies()


def _copy_if_possible(*, wait: bool = True) -> None:
    if not settings.KEEPS_COPIES or votes_under_way().exists():
        return
    with copies.alone(wait=wait):
        try:
            _copy_if_due()
        except Exception as error:
            copies.delete_unused_files()
            if not (isinstance(error, NoRoom) or is_disk_full(error)):
                raise
            record_run(NO_ROOM)


def _copy_if_due() -> None:
    repair_from_copies()
    note_secret_key()
    requests = dict(_requests().values_list("name", "at"))
    reason = next((reason for reason, name in REQUESTS.items() if name in requests), Reason.DAILY)
    latest, rows = copies.latest_good_copy(), _rows_checksum()
    if reason == Reason.DAILY and latest and latest.rows == rows:
        return
    copy = copies.make_copy(reason, rows=rows)
    if not copy.may_stay:  # a vote has opened meanwhile
        copies.keep_only(copies.kept_copies())
        return
    if reason == Reason.ERASURE:
        copies.keep_only([copy])
        delete_what_was_set_aside()
    else:
        copies.keep_days(is_date_in_doubt=is_date_in_doubt())
    shutil.rmtree(settings.DATA_DIR / EARLIER_UPGRADE_COPIES, ignore_errors=True)
    LastRun.objects.filter(name=NO_ROOM).delete()
    for name, at in requests.items():  # a later request stays
        LastRun.objects.filter(name=name, at=at).delete()


def _rows_checksum() -> str:
    """Return a checksum of the office's rows. `transfer.checksum_of` would take many times as long."""
    digest = sha256()
    with connection.cursor() as cursor:
        for model in transfer.tables():
            if model not in HOUSEKEEPING:
                cursor.execute(f"SELECT * FROM {connection.ops.quote_name(model._meta.db_table)}")  # noqa: S608, SLF001 - our names
                while rows := cursor.fetchmany(transfer.AT_ONCE):
                    digest.update(repr(rows).encode())
    return digest.hexdigest()
