"""What the words and the day of a ledger's row say about what it repeats. Pure."""

import re
from collections.abc import Iterable
from datetime import date, timedelta

from evaluation.base.table_reader.layouts import read_number
from evaluation.work.duty.kinds import ACTIVITY_WORDS

UNTIL_ACCEPTED = timedelta(days=31)  # a suggestion that is dated later than this after a row is another. Our choice
_SAME_SITTING = timedelta(days=7)  # a row later than this after a suggestion may be another. Our choice
FURTHER = "（另计）"  # ends a row's title: the office says that it is in no sum, and repeats nothing `is_in_doubt`
SUMMED = "（合计）"  # ends a row's title: the office says that it includes what is on record
BY_DEPUTY = "逐人确认"  # the answer that parts a question about several rows
# 视察2次, 参加两次视察; but not 第2次, 五届三次 or 三次会议
TIMES = (
    r"(?<![第届大\d一二三四五六七八九十])(\d{1,3}|[一二两三四五六七八九十]{1,3})次"
    r"(?![会性]|全体|大会|人代会|常委会|主席团|供水)"
)
_SUBJECT = re.compile(r"关于(.+?)的?(?:建议|议案)")
_MONTH = r"(1[0-2]|0?[1-9]|十[一二]?|[一二三四五六七八九])"
_MONTHS = re.compile(
    rf"(?<![\d十至到止])(?:{_MONTH}月?[-—–－~～至到]+)?{_MONTH}月(?![\d一二三四五六七八九十]+[日号]|[底末前])"
)
PERIOD = rf"全年|[上下]半年|[第前]?[1-4一二三四]季度|{_MONTHS.pattern}份?"
_AND_OTHERS = re.compile(r"(?:建议|议案)\W?等")
_COUNTING = re.compile(
    r"[\W\d一两二三四五六七八九十共件条年月]|提[出交]?|领衔|附议|联名|代表|人代会|[闭大]会|会议|期间|建议|议案"
    r"|全年|[上下]半年|第?.季度|度|份|至|[合累]?计"
)


def with_mark(title: str, mark: str) -> str:
    return title.removesuffix(mark)[: 120 - len(mark)] + mark


def unmarked(title: str) -> str:
    return title.removesuffix(SUMMED).removesuffix(FURTHER)


def subjects_in(title: str) -> list[str]:
    return [] if _AND_OTHERS.search(title) else _SUBJECT.findall(title)


def without_listed(row: str, listed: Iterable[str]) -> str:
    """Of several titles in one row, those that are not `listed`."""
    titles = [found[0] for found in _SUBJECT.finditer(row)] if subjects_in(row) else []
    known = {title for other in listed for title in titles if names_it(title, other)}
    return "、".join(title for title in titles if known and title not in known) or row


def only_counts(title: str) -> bool:
    """全年共3件, 闭会期间建议, 关于修路的建议等3件."""
    return bool(_AND_OTHERS.search(title)) or not _COUNTING.sub("", title.removesuffix(FURTHER))


def is_years_total(title: str) -> bool:
    """全年合计, 全年参加视察2次; but not 全年工作会议 or 本月累计."""
    return "全年" in title and (
        only_counts(title) or bool(re.match(r"全年[^第]*[\d一二两三四五六七八九十][次件条]", title))
    )


def is_sum(title: str) -> bool:
    return title.endswith(SUMMED) or is_years_total(title)


def period_of(title: str, day: date) -> str:
    """What stands in place of a sum's day: 2026年上半年. Nothing for another row, or one with several periods."""
    named = [found[0] for found in re.finditer(PERIOD, title)] if is_sum(title) else []
    return f"{day.year}年{named[0]}" if len(named) == 1 else ""


def months_in(title: str, day: date) -> range:
    """The months that a row of this day names: 上半年, 三季度, 1-11月. Empty if it names none."""
    if found := re.search(r"(前)?([1-4一二三四本])个?季度", title):
        last = 3 * int(read_number(found[2], "") or (day.month + 2) // 3)
        return range(1 if found[1] else last - 2, last + 1)
    if months := [int(read_number(month, "") or 0) for found in _MONTHS.findall(title) for month in found if month]:
        return range(min(months), max(months) + 1)
    spans = {"上半年": (1, 6), "下半年": (7, 12), "本月": (day.month,) * 2, "全年": (1, 12)}
    months = [month for word in spans if re.search(f"{word}(?!第)", title) for month in spans[word]]  # not 全年第3次
    if not months and re.search("累计(?!第)", title):
        months = [1, day.month]
    return range(min(months), max(months) + 1) if months else range(0)


def kinds_in(title: str) -> set[str]:
    """The kinds of activity that a sum names side by side: 视察、调研2次."""
    named: set[str] = {kind for kind, words in ACTIVITY_WORDS.items() if re.search(words, title)}
    return named if len(named) > 1 else set()


def is_within(day: date, row: str, dated: date) -> bool:
    """Whether a sum that is `dated` so includes this day of its year. A month's first day may stand for the month."""
    months = months_in(row, dated)
    return day.month in months and (day <= dated or dated.day == 1) if months else day <= dated


def may_include(total: str, dated: date, row: str, day: date, *, is_several: bool) -> bool:
    """Whether a sum may include another row. A period is stored on its last day, so its words decide."""
    is_count = is_several or is_sum(row) or re.search(TIMES, row)
    is_as_long = is_count and months_covered(row, day) >= max(months_covered(total, dated), 1)
    if is_count and (months := months_in(row, day)) and months[-1] in months_in(total, dated):
        day = min(day, max(dated, date(day.year, months[0], 1)))  # both may still have been running
    return FURTHER not in row and not is_as_long and is_within(day, total, dated)


def months_covered(title: str, day: date) -> int:
    """A year's total has one more than twelve, as it includes every other sum."""
    return 13 if is_years_total(title) else len(months_in(title, day))


def names_it(row: str, listed: str) -> bool:
    """Also in another order: 石桥维修 is 维修石桥."""
    return any(one in listed or sorted(one) in map(sorted, subjects_in(listed)) for one in subjects_in(row))


def is_worded_alike(row: str, listed: str) -> bool:
    """More than half of the shorter subject's characters are in the other."""
    other = set("".join(subjects_in(listed)) or listed)
    return any(2 * len(one & other) > min(len(one), len(other)) for one in map(set, subjects_in(row)))


def is_in_doubt(row: str, listed: str, after: timedelta) -> bool:
    """Whether only the office can tell that a row, dated so long `after` a listed suggestion, repeats it."""
    if subjects_in(row):
        return bool(after) and not names_it(row, listed)
    return after > (_SAME_SITTING if only_counts(row) and "闭会" not in row else timedelta())
