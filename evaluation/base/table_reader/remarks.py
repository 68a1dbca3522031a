"""Facts about a deputy that offices write as a remark: “2025年3月辞去代表职务”, “2024年已述职”, “2026年8月补选”.

Only what is said of the mandate itself counts: who leaves another post (“辞去村主任职务”) stays a deputy, and who is
to report (“2026年述职对象”) has not reported. The preview shows each as a proposal that can be declined.
"""

import calendar
import re
from collections.abc import Iterable
from dataclasses import dataclass

_CLAUSE = re.compile(r"[,;。]")  # texts come with plain punctuation
_DAY = re.compile(r"(20\d{2})[年.\-/](\d{1,2})(?:[月.\-/](?:(\d{1,2})日?)?)?")
_DEPUTY = r"代表(?!小组|团|组)"
_ENDED = re.compile(
    rf"(?:辞去|辞任|不再担任|不再是|罢免|撤销|终止)[^,;。]{{0,12}}{_DEPUTY}|{_DEPUTY}(?:资格|职务)?(?:已|被)*(?:终止|罢免|辞去)"
    r"|^[^父母妻夫子女兄弟姐妹亲]*(?:去世|逝世|病逝|病故|已故)|(?:调离|调出|迁出|迁离)本(?:行政区域|[省市县区镇乡])"
    r"|^[\d年月日.\-/()已于因病本人被]*(?:罢免|辞职|请辞)(?:\([\d年月日.\-/]*\))?$"
)
_REPORTED = re.compile(r"[已曾][^,;。]*述职|述过职|述职[^,;。]*完成|完成[^,;。]*述职")
_NOT_REPORTED = re.compile(
    r"[未没拟待应将]|不曾|计划|安排|对象|20\d{2}年?[-—–~至到]+20\d{2}"
)  # a range names not every year
_LEAVE = re.compile(r"请.{0,2}假|(?:病|产|事|休|长)假|外出(?:学习|培训|务工)|挂职")
_NO_LEAVE = re.compile(r"销假|(?:[未没不无]|没有)(?:请.{0,2}假|[病产事休长]假|外出|挂职)|[已曾]请")
_NOT_ENDED = re.compile(r"(?:[未没拟]|没有)被?(?:辞|罢免|撤销|终止|调[离出]|迁[出离])")
_ELECTED = re.compile(
    rf"[当补增]选(?:为[^,;。]{{0,16}}{_DEPUTY}|[^,;。]{{0,12}}{_DEPUTY}|产生|为?)[\d年月日.\-/():于]*$|^[\d年月日.\-/]+起?任{_DEPUTY}$"
)
_NOT_ELECTED = re.compile(r"[未没拟待将需]|计划|[首初]次")
_RE_ELECTED = re.compile(r"(?:系|属于?)?(不是|非|未)?连任(?:代表)?|(新任|新当选)(?:代表)?")
_DONE = frozenset(["√", "✓", "✔", "是", "已", "已述职", "完成", "已完成"])
_YEAR = re.compile(r"20\d{2}|(?<!\d)\d\d(?=年)")


@dataclass(frozen=True, slots=True)
class Remark:
    """Days are YYYY-MM-DD or YYYY-MM; `end_reason` is set without `ended_on` where a remark names no month."""

    reported: tuple[int, ...] = ()
    ended_on: str = ""
    end_reason: str = ""
    leave_reason: str = ""
    leave_until: str = ""
    started_on: str = ""
    start_words: str = ""  # set without `started_on` where a by-election is named without its month
    re_elected: bool | None = None


def remark_of(texts: Iterable[str]) -> Remark:
    """What the remarks of one line say together."""
    reported: set[int] = set()
    ended_on = end_reason = leave_reason = leave_until = started_on = start_words = ""
    re_elected = None
    for clause in (clause for text in texts for clause in _CLAUSE.split(text)):
        days = ["-".join(part.zfill(2) for part in day if part) for day in _DAY.findall(clause)]
        if _REPORTED.search(clause) and not _NOT_REPORTED.search(clause):
            reported |= {int(year[-2:]) + 2000 for year in _YEAR.findall(clause)}
        if _ENDED.search(clause) and not _NOT_ENDED.search(clause):
            end_reason, ended_on = clause, days[-1] if days else ended_on
        elif _LEAVE.search(clause) and not _NO_LEAVE.search(clause):
            leave_reason, leave_until = clause, days[-1] if days and re.search("[至到]", clause) else leave_until
        elif _ELECTED.search(clause) and not _NOT_ELECTED.search(clause) and (days or "当选" not in clause):
            start_words, started_on = clause, days[-1] if days else started_on
        if said := _RE_ELECTED.fullmatch(clause.strip()):
            re_elected = not any(said.groups())
    years = tuple(sorted(reported))
    return Remark(years, ended_on, end_reason, leave_reason, leave_until, started_on, start_words, re_elected)


def as_remark(header: str, text: str) -> str:
    """“√” below 2024年述职 → 2024年已述职; any other text as it is."""
    year = re.fullmatch(r"(20\d{2})年?度?已?述职(?:情况)?", header)
    return f"{year[1]}年已述职" if year and text in _DONE else text


def first_day(month_or_day: str) -> str:
    """2026-08 → 2026-08-01; a whole date as it is."""
    return f"{month_or_day}-01" if month_or_day.count("-") == 1 else month_or_day


def last_day(month_or_day: str) -> str:
    """2025-03 → 2025-03-31; a whole date as it is."""
    if month_or_day.count("-") != 1:
        return month_or_day
    year, month = map(int, month_or_day.split("-"))
    return f"{month_or_day}-{calendar.monthrange(year, month)[1]}"
