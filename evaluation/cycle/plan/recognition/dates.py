"""Days as schemes write them: 8月, 9月至10月, 11月下旬, 十一月二十日前, 会前10日. Pure: no Django."""

import re
from calendar import monthrange
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Literal

from evaluation.base.cases.deadlines import months_after
from evaluation.base.core.calendar import working_days_from
from evaluation.cycle.plan.recognition.quantities import NUMBER, number

# first and last day of the parts of a month; the last day of the month is 31 here
_PARTS = {
    "上旬": (1, 10),
    "初": (1, 10),
    "上中旬": (1, 20),
    "中旬": (11, 20),
    "中": (11, 20),
    "中下旬": (11, 31),
    "下旬": (21, 31),
    "底": (21, 31),
    "末": (21, 31),
    **{f"第{sign}周": (7 * n + 1, 7 * n + 7) for signs in ("一二三四", "1234") for n, sign in enumerate(signs)},
    "最后一周": (25, 31),
}
_QUARTERS = {"一": 1, "二": 4, "三": 7, "四": 10, "1": 1, "2": 4, "3": 7, "4": 10}
_YEAR = r"(?:(?P<{0}y>20\d\d)年|(?P<{0}next>次年|明年|翌年|下一?年)|今年|本年|当年)?"
_DAY = (
    rf"(?P<{{0}}d>{NUMBER})[日号]"
    r"|(?P<{0}part>上、?中旬|中、?下旬|上旬|中旬|下旬|底|末|初|中(?!下)|第[一二三四1-4]周|最后一周)(?:旬)?"
)
_MONTH = rf"(?P<{{0}}m>{NUMBER})(?:月份?|(?=[-—–~至到]{NUMBER}月))"
_TO = r"(?:上午|下午)?[-—–~～至到]+"
_SPAN = re.compile(
    (_YEAR + _MONTH + f"(?:{_DAY})?").format("a")
    + f"(?:{_TO}"
    + (_YEAR + f"(?:{_MONTH})?" + f"(?:{_DAY})?").format("b")
    + r"(?<![-—–~～至到]))?(?P<before>[之以]?前)?"
)
_QUARTER = re.compile(
    r"第?(?P<quarter>[一二三四1-4])季度(?P<before>[之以]?前)?|(?P<year>年底|年末)(?P<earlier>[之以]?前)?"
)
DAYS = {"日": 1, "天": 1, "个工作日": 1, "周": 7, "星期": 7, "个月": 30, "月": 30}  # in a unit of time, about
_LEAP_YEAR = 2024
_LONGEST = 1800  # days; a limit beyond a term of five years is a slip
# That at which deputies are rated: bare, or by one of its names. A limit from any other meeting is shown as unused.
_MEETING = (
    r"(?:(?<![一-鿿])|(?<=[在于应须要当需必并且自从是将及的该])"
    r"|(?<=述职|评议|测评|选民|本次|代表|小组|结果|一般|部门|单位|材料|措施|方案)"
    r"|(?<=述职会|评议会|测评会|常委会|原则上)|(?<=主席团|人大办|办公室)(?!会议)"
    r"|(?<=评议座谈|述职座谈|评议工作|评议意见|述职报告))大?会议?"
)
AFTER_MEETING = rf"(?:{_MEETING}(?:结束|召开)?|(?:述职|评议|测评)结束|评议|测评)(?:[之以]?后|之日起)"
FROM_MEETING, FROM_FEEDBACK = "会后", "反馈后"
LIMIT = rf"(?:{NUMBER}|半)(?:日|天|个工作日|周|个?月)[之以]?内"
# says when, and gives no day
SEASON = (
    r"(?:节|元旦|国庆|清明|中秋|端午|五一|[春夏秋冬麦][耕收种]|农[忙闲]|[开入][春夏秋冬])"
    r"[之以]?(?:[前后]|期间|时(?![间长限]))"
)
_RELATIVE = re.compile(
    rf"(?P<side>{_MEETING}(?:召开|举行)?(?:之|以)?前|{AFTER_MEETING}|{_MEETING}(?:召开|举行))(?:的|提前)?"
    rf"(?P<count>{NUMBER}|半)(?P<unit>日|天|个工作日|周|星期|个月|月)(?P<tail>前|内|之内|以内)?"
)


@dataclass(frozen=True, slots=True)
class Span:
    """First and last day as (years later, month, day); `first` None: only the last day is said.

    `at`, `end`: where it stands in the text.
    """

    first: date | None
    last: date
    at: int
    end: int


@dataclass(frozen=True, slots=True)
class FromMeeting:
    """So many days before or after the meeting, at most; `sure` is false where they are working days.

    `months`: their number, where the text says whole months; `days` is then only about right.
    """

    side: Literal["before", "after"]
    days: int
    sure: bool
    months: int = 0
    at_work: bool = False

    def counted_from(self, day: date) -> date:
        """Return the last day, by the calendar."""
        sign = -1 if self.side == "before" else 1
        if self.months:
            return months_after(day, sign * self.months)
        return working_days_from(day, sign * self.days) if self.at_work else day + timedelta(sign * self.days)


def spans(text: str, year: int) -> Iterator[Span]:
    """Every day and period in the text. Days without a year are in `year`."""
    for found in _SPAN.finditer(text):
        if span := _span(found, year):
            yield span
    for found in _QUARTER.finditer(text):
        month = _QUARTERS[found["quarter"]] if found["quarter"] else 10
        first, last = date(year, month, 1), _day(year, month + 2, 31)
        is_due = found["before"] or found["year"]
        yield Span(None if is_due else first, first - timedelta(1) if found["before"] else last, *found.span())


def _span(found: re.Match[str], year: int) -> Span | None:
    month = number(found["am"])
    if not 1 <= month <= 12:  # noqa: PLR2004 - months
        return None
    starts_in = _year(found, "a", year)
    first, last = _days(found, "a", starts_in, month)
    if found["bm"] or found["bd"] or found["bpart"]:
        until = number(found["bm"]) if found["bm"] else month
        if not 1 <= until <= 12:  # noqa: PLR2004 - months
            return None
        last = _days(found, "b", max(_year(found, "b", starts_in), starts_in + (until < month)), until)[1]
    if found["before"]:
        whole = not (found["ad"] or found["apart"] or found["bm"])
        return Span(None, first - timedelta(1) if whole else last, *found.span())
    return Span(first, last, *found.span()) if first <= last else None


def _year(found: re.Match[str], side: str, year: int) -> int:
    return int(found[f"{side}y"] or 0) or year + bool(found[f"{side}next"])


def _days(found: re.Match[str], side: str, year: int, month: int) -> tuple[date, date]:
    if found[f"{side}d"]:
        day = _day(year, month, number(found[f"{side}d"]))
        return day, day
    first, last = _PARTS[found[f"{side}part"].replace("、", "")] if found[f"{side}part"] else (1, 31)
    return date(year, month, first), _day(year, month, last)


def same_day(day: date, years: int) -> date:
    """The same month and day so many years later; 29 February becomes the 28th where there is none."""
    return _day(day.year + years, day.month, day.day)


def _day(year: int, month: int, day: int) -> date:
    return date(year, month, max(1, min(day, monthrange(year, month)[1])))


def from_meeting(text: str) -> FromMeeting | None:
    """会前10日, 会议召开7天前, 会后一个月内."""
    found = _RELATIVE.search(text)
    if found is None:
        return None
    before = "前" in found["side"] or found["tail"] == "前"
    count = 15 if found["count"] == "半" else number(found["count"]) * DAYS[found["unit"]]
    if count > _LONGEST:
        return None
    months = number(found["count"]) if found["count"] != "半" and found["unit"].endswith("月") else 0
    at_work = found["unit"] == "个工作日"
    return FromMeeting("before" if before else "after", count, sure=not at_work, months=months, at_work=at_work)


def in_months(words: str) -> str:
    """Return the words with 半年 and 一年内 said in months."""
    return re.sub("(?<=[后起的，在于])[一1]年(?=[之以]?内)", "十二个月", re.sub("(?<![上下])半年", "六个月", words))


def limit_named(words: str) -> FromMeeting | None:
    """Return how long 会后60日内 or 反馈后3个月内 lasts; None for any other words."""
    found = re.fullmatch(rf"(?:{FROM_MEETING}|{FROM_FEEDBACK})({LIMIT})", in_months(words))
    limit = from_meeting(FROM_MEETING + found[1]) if found else None
    return limit if limit and limit.days else None


def day_words(day: date) -> str:
    """Return a day as a rule keeps it for any year: 12月5日."""
    return f"{day.month}月{day.day}日"


def day_named(words: str, earliest: date) -> date | None:
    """Return the first 12月5日 that is not before `earliest`; None for words that name no such day."""
    named = re.fullmatch(r"(\d{1,2})月(\d{1,2})日", words)
    if named is None:
        return None
    month, day = int(named[1]), int(named[2])
    try:
        date(_LEAP_YEAR, month, day)
    except ValueError:
        return None
    this_year = _day(earliest.year, month, day)
    return this_year if this_year >= earliest else _day(earliest.year + 1, month, day)
