"""Days and spans of days as Chinese papers write them."""

from datetime import date, datetime

from django.utils import timezone

from documents.statements.count import day_words

THIRD_BEGINS = {1: "上旬", 11: "中旬", 21: "下旬"}
THIRD_ENDS = {10: "上旬", 20: "中旬"}


def day_of(moment: datetime | None) -> date | None:
    """An event's local date, used to date its document. None means the document is dated by hand."""
    return timezone.localtime(moment).date() if moment else None


def span_words(first: date, last: date, year: int = 0) -> str:
    """8月, 11月下旬, 9月至10月 where they fit, else 11月5日至22日; with `year`, days of other years name theirs."""
    if year and {first.year, last.year} != {year}:
        begins = f"{first.year}年" if first.year != year else ""
        if first.year != last.year:
            return f"{begins}{first.month}月{first.day}日至{day_words(last)}"
        return begins + span_words(first, last)
    same = first.month == last.month
    if parts := _parts(first, last):
        begins, ends = parts
        until = "" if same and begins == ends else f"至{'' if same else f'{last.month}月'}{ends}"
        return f"{first.month}月{begins}{until}"
    if same:
        return f"{first.month}月{first.day}日" + (f"至{last.day}日" if first != last else "")
    return f"{first.month}月{first.day}日至{last.month}月{last.day}日"


def _parts(first: date, last: date) -> tuple[str, str] | None:
    """上旬, 中旬 or 下旬 for both ends; empty for whole months; None where neither fits."""
    if first.day == 1 and _is_last(last):
        return "", ""
    begins, ends = THIRD_BEGINS.get(first.day), "下旬" if _is_last(last) else THIRD_ENDS.get(last.day)
    return (begins, ends) if begins and ends else None


def _is_last(day: date) -> bool:
    return day.month != date.fromordinal(day.toordinal() + 1).month
