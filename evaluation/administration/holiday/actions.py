"""Entering a year's holidays."""

from datetime import timedelta
from importlib.metadata import version
from typing import Any

from django.db import DEFAULT_DB_ALIAS, connection, transaction
from django.utils import timezone

from evaluation.administration.holiday import entered
from evaluation.administration.holiday.errors import YearClosed
from evaluation.administration.holiday.models import HolidayEntry
from evaluation.administration.holiday.notice import read_notice
from evaluation.administration.holiday.queries import open_years
from evaluation.administration.holiday.transitions import ENTER
from evaluation.base.core import jobs
from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_event
from evaluation.base.core.models import Job
from evaluation.base.roster.models import Congress, Membership

FOLLOW = "holiday.follow"  # the job that brings to-dos up to date and reports reception days on holidays
FOLLOW_AFTER = timedelta(seconds=2 * entered.MAX_AGE)  # by then no process works with the earlier days


@atomic_action
def enter_holidays(*, year: int, text: str, by: Membership) -> HolidayEntry:
    """Replace the year's days off and worked weekends by those of the text. Raises a NoticeRefused."""
    ENTER.lock(by, by.congress)
    if year not in open_years():
        raise YearClosed(year=year)
    days = read_notice(text, year).arrangement
    entry = HolidayEntry.objects.create(
        year=year,
        text=text,
        entered_by=by,
        days_off=sorted(map(str, days.days_off)),
        worked=sorted(map(str, days.worked)),
    )
    log_event(by, ENTER.name, entry, year=year, days_off=len(days.days_off), worked=len(days.worked))
    _follow(f"entry:{entry.pk}")
    transaction.on_commit(entered.reload)
    return entry


def follow_upgrade(*, using: str, **_signal: Any) -> None:
    """Another version of the library may know more days than the one that stored deadlines were counted with."""
    tables = {model._meta.db_table for model in (Job, Congress, HolidayEntry)}  # noqa: SLF001 - Django documents it
    if (
        using == DEFAULT_DB_ALIAS
        and tables <= set(connection.introspection.table_names())
        and Congress.objects.exists()
    ):
        _follow(f"library:{version('holidays')}")


def _follow(cause: str) -> None:
    jobs.enqueue(kind=FOLLOW, key=f"{FOLLOW}:{cause}", congress_id=None, due_at=timezone.now() + FOLLOW_AFTER)
