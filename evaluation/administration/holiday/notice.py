"""Reads the State Council's yearly notice (部分节假日安排的通知), or lines typed in its manner. Nothing is guessed."""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from evaluation.administration.holiday.errors import (
    CannotBeWorked,
    NoDaysOff,
    NoSuchDay,
    OtherLength,
    OtherWeekday,
    OtherYear,
)
from evaluation.base.core.calendar import DECEMBER, ONE_DAY, SATURDAY, Arrangement, statutory_days

LONGEST = 20  # days in one period
YEAR_END = 24  # from this day of December a notice may arrange the next New Year
WEEKDAYS = "一二三四五六日"

_DAY = r"(?:(\d{4})年)?(?:(\d{1,2})月)?(\d{1,2})[日号](?:\(([^()]*)\))?"
DAY = re.compile(_DAY)
TOKEN = re.compile(rf"(?P<period>(?<!\d){_DAY}(?:[至到~—–-]+{_DAY})?)|(?P<verb>放假|上班|补班)|\([^()]*\)")
NEGATED = re.compile(r"(?:不|无[需须]|毋须|没有|取消)(?:再|用|必|需要?|安排|统一|另行?|调休)*$")
CALLED_OFF = re.compile(r"取消")
# less than a day, or not for everybody
PARTLY = re.compile(r"半[天日]|0\.5天|[上下中]午|小时|\d[时点]|妇女|女职工|青年|儿童|军人|少数民族|师生|学生")
WRAPPED = re.compile(r"(?<=[至、,(年月\d])\n|\n(?=[至、,()年月日]|放假|上班)|\n(?=[^()。]*\))")


@dataclass(frozen=True, slots=True)
class Reading:
    """`unused`: the sentences with a number in them from which not every day was taken."""

    arrangement: Arrangement
    unused: tuple[str, ...]


def read_notice(text: str, year: int) -> Reading:
    """Raises a NoticeRefused where the text contradicts itself or the calendar."""
    text = _normalised(text)
    if (title := re.search(r"(\d{4})年(?:部分)?节假日", text)) and int(title[1]) != year:
        raise OtherYear(named=title[1], year=year)
    days_off: set[date] = set()
    worked: set[date] = set()
    unused = []
    not_off: set[date] = set()
    not_worked: set[date] = set()
    for sentence in re.split(r"[。;\n]", text):
        off, work, is_whole = _read_sentence(sentence, year, not_off, not_worked)
        if off and (stated := re.search(r"共(\d{1,3})天", sentence)) and int(stated[1]) != len(off - not_off):
            raise OtherLength(words=sentence)
        days_off |= off
        worked |= work
        if not is_whole:
            unused.append(sentence)
    days_off, worked = days_off - not_off, worked - not_worked
    if not days_off:
        raise NoDaysOff
    for day in sorted(worked):
        if day.weekday() < SATURDAY or day in days_off or day in statutory_days(day.year):
            raise CannotBeWorked(day=day.isoformat())
    return Reading(Arrangement(year, frozenset(days_off), frozenset(worked)), tuple(unused))


def as_notice(arrangement: Arrangement) -> str:
    """A text that reads as these days."""

    def words(day: date) -> str:
        return ("" if day.year == arrangement.year else f"{day.year}年") + f"{day.month}月{day.day}日"

    lines = [
        words(first) + ("" if first == last else f"至{words(last)}") + "放假。"
        for first, last in periods(arrangement.days_off)
    ]
    if arrangement.worked:
        lines.append("、".join(map(words, sorted(arrangement.worked))) + "上班。")
    return "\n".join(lines)


def periods(days: Iterable[date]) -> list[tuple[date, date]]:
    """The first and last day of each run of consecutive days."""
    runs: list[tuple[date, date]] = []
    for day in sorted(days):
        first = runs.pop()[0] if runs and runs[-1][1] + ONE_DAY == day else day
        runs.append((first, day))
    return runs


def _normalised(text: str) -> str:
    text = unicodedata.normalize("NFKC", text).replace("\r", "")
    text = re.sub(r"(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?!\d)", r"\1年\2月\3日", text)
    text = re.sub(r"[^\S\n]+", "", text)
    text = re.sub(r"(放假|上班|补班):(.*?)(?=(?:放假|上班|补班):|[。;\n]|$)", r"\2\1。", text)
    return re.sub(r"(月\d\d?)(?=[至到~—–-])", r"\1日", WRAPPED.sub("", text))


def _read_sentence(
    sentence: str, year: int, not_off: set[date], not_worked: set[date]
) -> tuple[set[date], set[date], bool]:
    """The days off, the worked days, and whether no number was left over. Adds the days of a negation to its set.

    A half day is no day off and no day worked: its sentence is handed back.
    """
    off: set[date] = set()
    work: set[date] = set()
    waiting: list[str] = []
    is_whole, start = True, 0
    for token in TOKEN.finditer(sentence):
        if token["period"]:
            start = start if waiting else sentence.rfind(",", 0, token.start()) + 1
            waiting.append(token["period"])
        elif token["verb"]:
            is_worked = token["verb"] != "放假"
            days = set(_days(waiting, year, is_worked=is_worked))
            before, after = sentence[start : token.start()], re.split(r",|\d+[月日号]", sentence[token.end() :])[0]
            if NEGATED.search(before) or CALLED_OFF.search(before + after):
                (not_worked if is_worked else not_off).update(days)
                is_whole &= not is_worked or all(day.weekday() >= SATURDAY for day in days)
            elif days and PARTLY.search(re.sub("(?:妇女|青年|儿童)节", "", before + after)):
                is_whole = False
            else:
                (work if is_worked else off).update(days)
            waiting = []
    rest = re.sub(r"\d+天|^\d[.、]", "", TOKEN.sub("", sentence))
    return off, work, is_whole and not waiting and not re.search(r"\d", rest)


def _days(written: list[str], year: int, *, is_worked: bool) -> Iterator[date]:
    """A day without a month is in that of the day before it."""
    month = 0
    for words in written:
        ends = list(DAY.finditer(words))
        days = []
        for end in ends:
            month = int(end[2] or month)
            # 12月30日至1月1日, and a weekend that is worked for it, lie in the year before
            is_earlier = month == DECEMBER and (is_worked or (end is not ends[-1] and ends[-1][2] == "1"))
            try:
                day = date(int(end[1] or year - is_earlier), month, int(end[3]))
            except ValueError:
                raise NoSuchDay(words=words, year=year) from None
            weekday = re.search(f"(?:周|星期)([{WEEKDAYS}])", end[4] or "")
            if weekday and WEEKDAYS.index(weekday[1]) != day.weekday():
                raise OtherWeekday(words=end[0], year=year)
            days.append(day)
        first, last = days[0], days[-1]
        if not date(year - 1, DECEMBER, YEAR_END) <= first <= last <= date(year, DECEMBER, 31):
            raise NoSuchDay(words=words, year=year)
        if (last - first).days >= LONGEST:
            raise NoSuchDay(words=words, year=year)
        yield from (first + timedelta(days) for days in range((last - first).days + 1))
