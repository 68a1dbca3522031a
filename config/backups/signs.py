"""Health checks on backups, for the home page and the system status.

A copy is an automatic backup on this computer. The second place is a folder that the office chose, such as on a USB
stick, to which backups are also written. A backup has "left the disk" once it is stored on another disk than the data.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta

from django.conf import settings
from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from config.backups import copies, notes, second_place
from config.backups.departure import LEFT_THE_DISK, last_departure
from config.backups.keys import is_key_spoilt, key_in_use
from config.backups.repairing import missing_files
from config.backups.routine import NO_ROOM, votes_under_way
from config.backups.second_place import Location, Trouble
from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.installation.clock import is_date_in_doubt
from evaluation.base.core.models import LastRun
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from voting.models import Poll
from workflows.health import HealthCheck, last_run
from workflows.hooks import BACKUP_CHECKS
from workflows.real_data import holds_real_data

LONGEST_VOTE = timedelta(days=1)
LONGEST_ON_ONE_DISK = timedelta(days=7)
REPAIRS_SHOWN = timedelta(days=30)


def _forgotten_votes() -> QuerySet[Poll]:
    """Return the unfinished votes that were opened more than `LONGEST_VOTE` ago. They hold up the automatic backup."""
    return votes_under_way().filter(events__action="open_poll", events__at__lt=timezone.now() - LONGEST_VOTE)


@PROMPTS.register
def finish_forgotten_votes(who: Membership) -> Iterator[Ask]:
    """Prompt the organiser to certify or void each vote that holds up the automatic backup."""
    if not settings.KEEPS_COPIES or who.role != Role.ORGANISER:
        return
    meetings = Meeting.objects.filter(plan__congress=who.congress_id, poll_code__in=_forgotten_votes().values("code"))
    if meetings and holds_real_data():
        for meeting in meetings:
            title = _("Certify or void this vote: no backup is made until then")
            yield Ask(title, reverse("run_sheet", args=[meeting.code]), meeting.title, is_first=True)


@BACKUP_CHECKS.register
def copy_signs() -> Iterator[HealthCheck]:
    """Yield the checks on backups. Without `KEEPS_COPIES` this is a server, which has a nightly backup instead."""
    if is_key_spoilt():
        problem = _("The backup key on this computer is damaged, so no backup can leave it.")
        yield HealthCheck("backup_key", well=False, words=problem, now=_("Replace a lost key"), page="backup_key")
    if settings.KEEPS_COPIES:
        yield _automatic_backup_check()
        yield from _stored_file_checks()
        yield _write_failure_check() or _second_place_check()
    elif failure := _write_failure_check():
        yield failure
    elif last_run("backup"):  # before the first backup, `last_backup_check` warns instead
        yield _server_backup_check()


def _automatic_backup_check() -> HealthCheck:
    if vote := _forgotten_votes().first():
        problem = _("No backup is made while the vote “%(title)s” is unfinished.") % {"title": vote.title}
        return HealthCheck("copies", well=False, words=problem, now=_("Have it certified or voided."))
    if last_run(NO_ROOM):
        problem = _("The disk has no room for the automatic backup.")
        remedy = _("Free up space on the disk with the data folder, or contact your IT department.")
        return HealthCheck("copies", well=False, words=problem, now=remedy)
    if (latest := copies.latest_copy()) is None:
        return HealthCheck("copies", well=True, words=_("The first automatic backup is about to be made."))
    day = date_format(timezone.localtime(latest.made_at), "DATETIME_FORMAT")
    return HealthCheck("copies", well=True, words=_("Last automatic backup on this computer: %(day)s.") % {"day": day})


def _stored_file_checks() -> Iterator[HealthCheck]:
    if repaired := notes.repairs_since((timezone.now() - REPAIRS_SHOWN).timestamp()):
        report = _(
            "Lost or damaged files were repaired in the last 30 days (%(count)s in all), such as “%(name)s”. "
            "If this happens again, have the disk checked."
        )
        yield HealthCheck("repairs", well=True, words=report % {"count": len(repaired), "name": repaired[-1]})
    if missing := missing_files():
        problem = _(
            "Stored files are lost or damaged (%(count)s in all), such as “%(name)s”. No automatic backup has them."
        )
        problem %= {"count": len(missing), "name": missing[0]}
        remedy = _("Put them back from an older backup, or give them up when you save a backup.")
        yield HealthCheck("files", well=False, words=problem, now=remedy, page="back_up")


def _write_failure_check() -> HealthCheck | None:
    """Return a failed check if the last write to the second place went wrong, or else None."""
    if (trouble := second_place.last_trouble()) is None:
        return None
    problems = {
        Trouble.FULL: _("The second place for backups is full. Earlier backups are untouched."),
        Trouble.UNWRITABLE: _("The second place for backups cannot be written to. Earlier backups are untouched."),
        Trouble.GONE: _("The second place for backups was disconnected. Earlier backups are untouched."),
        Trouble.TOO_LARGE: _(
            "The second place for backups takes no file this large. It needs exFAT or NTFS, not FAT32."
        ),
    }
    page = "second_place" if settings.KEEPS_COPIES else ""
    return HealthCheck(
        "second_place", well=False, words=problems[trouble], now=_("Check it, or choose another."), page=page
    )


def _second_place_check() -> HealthCheck:
    """Return a check that passes only if the latest data, or data of the last week, has left the disk."""
    left, latest = last_departure(), copies.latest_copy()
    if left is None:
        is_well, state = False, _off_disk_message(None)
    elif left.key != key_in_use():
        is_well, state = False, _("The backup key has been replaced, and no backup for it has left this computer yet.")
    else:
        is_unchanged = latest is not None and left.rows != "" and latest.rows == left.rows
        is_well, state = is_unchanged or _is_recent(left.at), _off_disk_message(left.at)
    return HealthCheck("second_place", is_well, state, _second_place_remedy(), "second_place")


def _second_place_remedy() -> str:
    if second_place.chosen_folder() is None or not key_in_use():
        return _("Choose a second place for backups.")
    return {
        Location.OFF_THE_DISK: _("Plug in the second place and wait a minute, or choose another."),
        Location.SAME_DISK: _("The second place is on this computer's own disk. Choose a USB stick or another disk."),
        Location.UNKNOWN: _("It is not known which disk the second place is on. Plug it in and choose it again."),
    }[second_place.location()]


def _server_backup_check() -> HealthCheck:
    """Return a check that passes only if data of the last week has left the server's disk."""
    left = LastRun.objects.filter(name=LEFT_THE_DISK).values_list("at", flat=True).first()
    if second_place.chosen_folder() is None:
        remedy = _("Ask the person who looks after the server to choose a second place for backups.")
    elif second_place.location() == Location.OFF_THE_DISK:
        remedy = _("Ask the person who looks after the server to check the nightly backup.")
    else:
        remedy = _("The second place is not known to be on another disk. Ask the person who looks after the server.")
    return HealthCheck("second_place", left is not None and _is_recent(left), _off_disk_message(left), remedy)


def _is_recent(moment: datetime) -> bool:
    return abs(timezone.now() - moment) < LONGEST_ON_ONE_DISK and not is_date_in_doubt()


def _off_disk_message(moment: datetime | None) -> str:
    if moment is None:
        return _("No backup has left this computer's disk yet. If the disk fails, all data is lost.")
    day = date_format(timezone.localdate(moment))
    return _("The latest backup outside this computer's disk is of %(day)s.") % {"day": day}
