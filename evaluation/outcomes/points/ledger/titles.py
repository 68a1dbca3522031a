"""What the words of a ledger's row say about its period and its quantity. Pure."""

import re
from datetime import date

from evaluation.base.table_reader.layouts import read_number

# 视察2次, 参加两次视察; but not 第2次, 五届三次 or 三次会议
TIMES = (
    r"(?<![第届大\d一二三四五六七八九十])(\d{1,3}|[一二两三四五六七八九十]{1,3})次"
    r"(?![会性]|全体|大会|人代会|常委会|主席团|供水)"
)
_SUBJECT = re.compile(r"关于(.+?)的?(?:建议|议案)")
_AND_OTHERS = re.compile(r"(?:建议|议案)\W?等")
_MONTH = r"(1[0-2]|0?[1-9]|十[一二]?|[一二三四五六七八九])"
_MONTHS = rf"(?<![\d十至到止])(?:{_MONTH}月?[-—–－~～至到]+)?{_MONTH}月(?![\d一二三四五六七八九十]+[日号]|[底末前])"
PERIOD = rf"全年|[上下]半年|[第前]?[1-4一二三四]季度|{_MONTHS}份?"
_PARTS_OF_YEAR = {"上半年": (1, 6), "下半年": (7, 12), "全年": (1, 12)}


def unmarked(title: str) -> str:
    """Return a title without the marks that releases up to 0.6.0 stored at its end."""
    return title.removesuffix("（合计）").removesuffix("（另计）")


def subjects_in(title: str) -> list[str]:
    """Return the subjects of the suggestions that a row lists, or none if the list ends in 等."""
    return [] if _AND_OTHERS.search(title) else _SUBJECT.findall(title)


def months_in(words: str) -> range:
    """Return the months that these words name, as in 上半年, 三季度 or 1-11月. The range is empty if they name none."""
    if quarter := re.search(r"(前)?([1-4一二三四])个?季度", words):
        last = 3 * int(read_number(quarter[2], "") or 0)
        return range(1 if quarter[1] else last - 2, last + 1)
    named = [int(read_number(month, "") or 0) for span in re.findall(_MONTHS, words) for month in span if month]
    months = named or [month for part, span in _PARTS_OF_YEAR.items() if part in words for month in span]
    return range(min(months), max(months) + 1) if months else range(0)


def period_of(title: str, day: date) -> str:
    """Return what stands in place of the day of a row that begins with its period, such as 2026年上半年."""
    named = re.match(PERIOD, title)
    return f"{day.year}年{named[0]}" if named else ""
