"""Dates as people say them: “11月20日 周五（还有3天）”, with the exact date for hover and paper."""

from datetime import date, datetime
from functools import lru_cache
from typing import NamedTuple

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import get_language, ngettext, pgettext
from django.utils.translation import gettext as _

LATE = SafeString(' class="late"')
NEAR = 30  # days: beyond a month “in 47 days” helps nobody
YEARLESS = 90  # days: so near, “1月5日” is clear in December too


def friendly(value: date | datetime | None) -> SafeString:
    """A `<time>` element for a date or an aware datetime; a dash for None."""
    return _time(value, deadline=False)


def due(value: date | datetime | None) -> SafeString:
    """The same for a deadline: what has passed is overdue and marked so."""
    return _time(value, deadline=True)


def _time(value: date | datetime | None, *, deadline: bool) -> SafeString:
    if value is None:
        return format_html("{}", "—")
    local = _local(value)
    return _element(local, timezone.localdate(), late=deadline and _passed(local), language=get_language())


@lru_cache(maxsize=4096)
def _element(local: date | datetime, today: date, *, late: bool, language: str | None) -> SafeString:
    """A list shows a hundred of them, and the next page mostly the same ones."""
    words, clock = _words_of(_day(local), today, late=late, language=language), _clock(local)
    return format_html(
        '<time datetime="{}" title="{}"{}><span class="friendly"><span class="nowrap">{}</span>'
        '<span class="nowrap">{}</span></span><span class="exact">{}</span></time>',
        local.isoformat(),
        words.exact + clock,
        LATE if late else "",
        words.short + clock,
        words.distance,
        words.exact + clock,
    )


class Words(NamedTuple):
    exact: str
    short: str
    distance: str


@lru_cache(maxsize=4096)
def _words_of(day: date, today: date, *, late: bool, language: str | None) -> Words:  # noqa: ARG001 - for the cache
    """A day in words."""
    # Translators: the whole date in Django's date format characters
    return Words(date_format(day, _("l, j F Y")), _short(day, today), _distance((day - today).days, late=late))


def _local(value: date | datetime) -> date | datetime:
    return timezone.localtime(value) if isinstance(value, datetime) else value


def _day(local: date | datetime) -> date:
    return local.date() if isinstance(local, datetime) else local


def _clock(local: date | datetime) -> str:
    return f" {local:%H:%M}" if isinstance(local, datetime) else ""


def _passed(local: date | datetime) -> bool:
    if isinstance(local, datetime):
        return local < timezone.localtime()
    return local < timezone.localdate()


def _short(day: date, today: date) -> str:
    # the weekday apart, because Django's Chinese has no “周五”
    weekday = {
        0: pgettext("short weekday", "Mon"),
        1: pgettext("short weekday", "Tue"),
        2: pgettext("short weekday", "Wed"),
        3: pgettext("short weekday", "Thu"),
        4: pgettext("short weekday", "Fri"),
        5: pgettext("short weekday", "Sat"),
        6: pgettext("short weekday", "Sun"),
    }[day.weekday()]
    # a far day of this year would read like the near one of the next or last year
    clear = abs((day - today).days) <= (364 - YEARLESS if day.year == today.year else YEARLESS)
    # Translators: day and month in Django's date format characters, without the weekday
    month = date_format(day, _("j M") if clear else _("j M Y"))
    return _("%(weekday)s %(day)s") % {"weekday": weekday, "day": month}


def _distance(days: int, *, late: bool) -> str:
    if abs(days) > NEAR and not late:
        return ""
    return pgettext("around a remark after a date", " (%s)") % _words(days, late=late)


def _words(days: int, *, late: bool) -> str:
    if late:
        return ngettext("overdue by %d day", "overdue by %d days", -days) % -days if days else _("overdue")
    near = {0: _("today"), 1: _("tomorrow"), -1: _("yesterday")}
    if days in near:
        return near[days]
    if days > 0:
        return ngettext("in %d day", "in %d days", days) % days
    return ngettext("%d day ago", "%d days ago", -days) % -days
