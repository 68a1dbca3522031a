"""What the home page and the system status say about the copies and the second place."""

from collections.abc import Iterator
from datetime import timedelta

from django.conf import settings
from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from config.backups import copies, second_place
from config.backups.keys import key_in_use
from config.backups.routine import NO_ROOM, votes_under_way
from config.backups.second_place import Trouble
from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from voting.models import Poll
from workflows.health import OLDEST_BACKUP, HealthCheck, last_run
from workflows.hooks import BACKUP_CHECKS
from workflows.real_data import holds_real_data

LONGEST_VOTE = timedelta(days=1)


def _forgotten_votes() -> QuerySet[Poll]:
    return votes_under_way().filter(events__action="open_poll", events__at__lt=timezone.now() - LONGEST_VOTE)


@PROMPTS.register
def finish_forgotten_votes(who: Membership) -> Iterator[Ask]:
    if not settings.KEEPS_COPIES or who.role != Role.ORGANISER:
        return
    meetings = Meeting.objects.filter(plan__congress=who.congress_id, poll_code__in=_forgotten_votes().values("code"))
    if meetings and holds_real_data():
        for meeting in meetings:
            title = _("Certify or void this vote: no backup is made until then")
            yield Ask(title, reverse("run_sheet", args=[meeting.code]), meeting.title, is_first=True)


@BACKUP_CHECKS.register
def copy_signs() -> Iterator[HealthCheck]:
    if settings.KEEPS_COPIES:
        yield _copies_sign()
        yield _trouble_sign() or _second_place_sign()
    elif sign := _trouble_sign():
        yield sign


def _copies_sign() -> HealthCheck:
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


def _trouble_sign() -> HealthCheck | None:
    if (trouble := second_place.last_trouble()) is None:
        return None
    problems = {
        Trouble.FULL: _("The second place for backups is full. Earlier backups are untouched."),
        Trouble.UNWRITABLE: _("The second place for backups cannot be written to. Earlier backups are untouched."),
        Trouble.GONE: _("The second place for backups was disconnected. Earlier backups are untouched."),
    }
    page = "second_place" if settings.KEEPS_COPIES else ""
    return HealthCheck(
        "second_place", well=False, words=problems[trouble], now=_("Check it, or choose another."), page=page
    )


def _second_place_sign() -> HealthCheck:
    left, latest = second_place.last_departure(), copies.latest_copy()
    remedy = _("Plug in the second place, or choose another.")
    if second_place.chosen_folder() is None:
        remedy = _("Choose a second place for backups.")
    if left is None:
        is_well, state = False, _("No backup has left this computer's disk yet. If the disk fails, all data is lost.")
    elif left.key != key_in_use():
        is_well, state = False, _("The backup key has been replaced, and no backup for it has left this computer yet.")
    else:
        is_recent = abs(timezone.now() - left.at).total_seconds() < OLDEST_BACKUP
        is_well = is_recent or latest is None or latest.serial == left.serial
        state = _("A backup last left this computer's disk on %(day)s.") % {
            "day": date_format(timezone.localdate(left.at))
        }
    return HealthCheck("second_place", is_well, state, remedy, "second_place")
