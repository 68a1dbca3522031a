"""Days, as offices write them. What could mean two days is not read.

No library reads them, because general parsers guess where a day is ambiguous.
"""

import calendar
import re
import unicodedata
from datetime import date, datetime, timedelta

from evaluation.base.table_reader.cells import EXCEL_EPOCH, in_digits, text_of

YEARS = range(1980, 2100)  # others are slips of the hand: 0026, 1905, 2205
_SERIALS = range(36_526, 73_050)  # Excel's numbers of the days of this century
_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
_BESIDE = re.compile(
    r"\(?(?:星期|周|礼拜)[一二三四五六日天]\)?|^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,?"
    r"|(?:[上下中]午|晚上?|全天|(?<=[\s日号t])\d{1,2}[:时点]).*$|[之以]?前$"
)
_UNTIL = re.compile(r"(?<=[日号])[-—–~至到、].*$|[—–~至到].*$|(?<=月\d)-\d+[日号]$|(?<=月\d\d)-\d+[日号]$")
_YEAR_FIRST = re.compile(
    r"(\d{4}|\d\d(?=年))[年./\-,。·](\d{1,2})[月./\-,。·](\d{1,2}|[底末])[日号.]?|(\d{4})(\d\d)(\d\d)"
)
_YEAR_LAST = re.compile(r"(\d{1,2})[./\-](\d{1,2})[./\-](\d{4})")
_SHORT = re.compile(r"(0?[1-9]|1[0-2])(?:[./]|-(?=\d+$))(\d{1,2})[日号]?([-—–~至到][\d./]{1,5}[日号]?)?")
_ENGLISH = re.compile(r"(\d{1,2})?-?([a-z]{3})[a-z]*\.?-?(\d{1,2})?[,\-]?(\d{4})")


def read_date(value: object) -> date | None:
    """2025-03-05, 2025年3月5号, 20250305, 2025/3/5 9:30, 二〇二五年三月五日 or Excel's number of the day."""
    day = value.date() if isinstance(value, datetime) else value if isinstance(value, date) else _parsed(_bare(value))
    return day if day and day.year in YEARS else None


def read_first_date(value: object) -> date | None:
    """As `read_date`; of 2022年3月27日—30日, the first day."""
    return read_date(value) or read_date(_UNTIL.sub("", text_of(value)))


def in_year(value: object, year: object) -> str | None:
    """3月5日 or 3.5 as a day of that year; None for what is not a month and a day alone."""
    text = text_of(value)
    if (short := _SHORT.fullmatch(unicodedata.normalize("NFKC", text))) and not may_lack_nought(value):
        text = f"{short[1]}月{short[2]}日{short[3] or ''}"
    return f"{year}年{text}" if re.match(r"[\d一二三四五六七八九十]{1,2}\s*月", text) else None


def as_last_day(typed: str, today: date) -> str:
    """Reword a deadline that names a month or a year as its last day, such as 3月底. Any other stays a day.

    年底, 今年, 明年 and 月底 are counted from `today`. A month without a year is left without one.
    """
    text = re.sub(r"(?:[之以]?前)?(?:完成)?$", "", unicodedata.normalize("NFKC", typed).strip())
    rewordings = (
        (r"^年内$|^年(?=[底末]$)|^今年", f"{today.year}年"),
        (r"^明年", f"{today.year + 1}年"),
        (r"^本?月[底末]$", f"{today.year}年{today.month}月"),
        (r"^(20\d\d)[./-](\d{1,2})$", r"\1年\2月"),
        (r"(?<=^\w{4}年)(?:年?[底末])?$", "12月"),
        (r"月份?(?:月?[底末])?$", "月底"),
    )
    for pattern, replacement in rewordings:
        text = re.sub(pattern, replacement, text, count=1)
    return text


def may_lack_nought(value: object) -> bool:
    """Whether it is a number such as 6.1, which Excel also makes of 6.10."""
    return isinstance(value, float) and bool(re.fullmatch(r"(?!2\.3)(?:[1-9]|1[0-2])\.[123]", text_of(value)))


def year_in(title: str) -> str:
    """The one year that a title states; empty if it states none or several."""
    years = set(re.findall(r"(?<!\d)20\d\d(?!\d)", title))
    return years.pop() if len(years) == 1 else ""


def _bare(value: object) -> str:
    """Without weekday, time and blanks."""
    text = _BESIDE.sub("", unicodedata.normalize("NFKC", text_of(value)).lower()).strip(" t")
    return in_digits(re.sub(r"(?<=\d) (?=\d)", "-", text).replace(" ", ""))


def _parsed(text: str) -> date | None:
    if re.fullmatch(r"\d{5}(?:\.\d+)?", text):
        return EXCEL_EPOCH + timedelta(days=int(text[:5])) if int(text[:5]) in _SERIALS else None
    if parts := _YEAR_FIRST.fullmatch(text):
        year, month, day = filter(None, parts.groups())
        return _date(int(year.rjust(3, "0").rjust(4, "2")), int(month), int(day) if day.isdecimal() else None)
    if parts := _YEAR_LAST.fullmatch(text):  # 3/5/2025 is March in one setting of Windows and May in another
        first, second, whole_year = map(int, parts.groups())
        possible = {_date(whole_year, first, second), _date(whole_year, second, first)} - {None}
        return possible.pop() if len(possible) == 1 else None
    if (parts := _ENGLISH.fullmatch(text)) and parts[2] in _MONTHS and (parts[1] or parts[3]):
        return _date(int(parts[4]), _MONTHS.index(parts[2]) + 1, int(parts[1] or parts[3]))
    return None


def _date(year: int, month: int, day: int | None) -> date | None:
    """Without a day, the last of the month."""
    try:
        return date(year, month, calendar.monthrange(year, month)[1] if day is None else day)
    except ValueError:
        return None
