"""Single cells: names, telephones, months, levels, as offices write them."""

import re
import unicodedata
from collections.abc import Collection, Sequence
from datetime import date, datetime, timedelta
from functools import lru_cache
from typing import NamedTuple

from documents.numerals import read_numeral
from documents.sandbox.tables.grid import UNSAVED
from documents.spelling import DOTS, INVISIBLE, usual_characters

HAN = "\u3007\u3400-\u4dbf\u4e00-\u9fff\uf900-\ufaff\U00020000-\U0003ffff"
_BLANKS = re.compile(rf"[\s{INVISIBLE}]+")
_AS_TEXT = re.compile(r"^=\"([^\"]*)\"$|^'(?=\d)")  # ="0139…" and '0139… keep their nought in a .csv
_DOTS = re.compile(rf"(?<=[{HAN}])\s*[{DOTS}]\s*(?=[{HAN}])|\s*(?!\.)[{DOTS}]\s*")  # J. Smith keeps the full stop
_BETWEEN_HAN = re.compile(rf"(?<=[{HAN}）])\s+(?=[{HAN}（])")
# letters, the dot of minority names, and a mark that tells namesakes apart in brackets
_NAME = re.compile(r"^[^\W\d_](?:[^\W\d_]|[·\- '.])*(（[^\W_]+）)?$")
_STARS = re.compile(r"^[*★☆●▲△#]+|[*★☆●▲△#]+$")  # 带*者为常委会组成人员
LONGEST_NAME = 60
EXCEL_EPOCH = date(1899, 12, 30)
_DIGITS = str.maketrans("〇零○一二三四五六七八九", "000123456789")
_ENGLISH = re.compile(r"([A-Z][a-z]{2})-(\d\d)")  # how Excel shows 1975-03 in a .csv
_ENGLISH_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")

# placeholders for an empty value. Where things are counted, a word for none is 0, and a dash is 0 or unknown
DASHES = frozenset(["-", "--", "---", "—", "——", "–", "―", "─", "−", "/", "\\"])
NONE_WORDS = frozenset(["无", "暂无", "没有"])
NOTHING = DASHES | NONE_WORDS | {"不详", "未知", "n/a", "N/A"}
DITTO = frozenset(["同上", "〃", "″", '"', "''", ",,", "↑"])
MALE, FEMALE = ("男", "男性", "男士", "M", "m", "male", "♂"), ("女", "女性", "女士", "F", "f", "female", "♀")
SEXES = dict.fromkeys(MALE, "male") | dict.fromkeys(FEMALE, "female")
GROUP_ROLES = {
    "组长": "leader",
    "小组组长": "leader",
    "副组长": "deputy_leader",
    "组员": "member",
    "成员": "member",
    "": "",
}
LEVELS = {
    "自治区": "province",
    "省": "province",
    "自治州": "city",
    "市": "city",
    "县": "county",
    "区": "district",
    "乡镇": "town",
    "镇": "town",
    "乡": "town",
}
_WORD = r"(自治区|自治州|乡镇|[省市县区镇乡])"
_LEVEL = re.compile(rf"{_WORD}(?=级|人大|人民代表大会|代表|[、,/和及省市县区镇乡]|$)")
_SEVERAL_LEVELS = re.compile(rf"(?:{_WORD}级?(?:人大)?(?:代表)?[、,/和及兼]?){{2,4}}(?:[两二三]级)?(?:人大)?(?:代表)?")
_LEVEL_IN_TITLE = re.compile(
    rf"{_WORD}(?:第?[一二三四五六七八九十\d]+届)?(?:人大|人民代表大会)"
    r"(?:第[一二三四五六七八九十\d]+次会议)?(?:\(.*?\))?(?:代表|.{0,4}代表团)"
)
_LEVEL_ALONE = re.compile(rf"^(?:.{{1,4}}[、.)])?{_WORD}级?代表(?:名单|名册)?(?:\(.*\))?:?$")
_TERM_IN_TITLE = re.compile(
    r"(?:([^\W\d的年度届和及]{0,12}?[省市州县旗区镇乡])(?:人大|人民代表大会)?)?第?([一二三四五六七八九十]{1,3}|\d{1,2})届"
)
_LEVEL_OF_PLACE = {**LEVELS, "州": "city", "旗": "county"}


def text_of(value: object) -> str:
    """A cell as one line of text: whole numbers without “.0”, odd blanks as plain ones."""
    if value is None:
        return ""
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    if isinstance(value, datetime):
        value = value.date()
    return _one_line(str(value))


@lru_cache(maxsize=4096)
def _one_line(text: str) -> str:
    return _AS_TEXT.sub(r"\1", _BLANKS.sub(" ", text).strip())


def is_formula(text: str) -> bool:
    """Return whether a cell holds a formula without a result, or its error. A text that begins with = is text."""
    return text.startswith(UNSAVED) or bool(re.fullmatch(r"#(?:N/A|REF!|VALUE!|DIV/0!|NAME\?|NULL!|NUM!)", text))


def with_usual_dots(text: str) -> str:
    """Return the text with · for each kind of dot that stands inside a name."""
    return _DOTS.sub("·", text)


def squeezed(value: object) -> str:
    """A cell without any blank, full-width letters and digits as plain ones: for headers and closed lists."""
    return _without_blanks(value if isinstance(value, str) else text_of(value))


@lru_cache(maxsize=4096)
def _without_blanks(text: str) -> str:
    return _BLANKS.sub("", usual_characters(_one_line(text)))


def read_name(value: object) -> str | None:
    """“姜 家玲” → 姜家玲; “阿依古丽 • 买买提” → 阿依古丽·买买提; None for what is no name."""
    name = with_usual_dots(usual_characters(text_of(value)))
    name = _STARS.sub("", name).replace("(", "（").replace(")", "）")
    name = _BETWEEN_HAN.sub("", name)
    name = re.sub(r"\s*（\s*", "（", re.sub(r"\s*）", "）", name))
    return name if _NAME.match(name) and len(name) <= LONGEST_NAME else None


def with_marks(name: str) -> tuple[str, list[str]]:
    """Split “苏映荷（女，组长）” into the name and its bracketed annotations."""
    bare, _bracket, marks = name.replace("(", "（").partition("（")
    return bare, [mark for mark in re.split(r"[\s,，、;；/]+", marks.rstrip("）)")) if mark]


def read_phone(value: object) -> tuple[str, bool]:
    """The digits of a telephone number, a mobile one if there are two, and whether they look like one in China."""
    text = re.sub(r"(?<=\d)\.0$", "", unicodedata.normalize("NFKC", text_of(value)))
    text = re.sub(r"^1\.(\d{10})[Ee]\+10$", r"1\1", text)  # with an exponent, but with all its digits
    numbers = [_digits(part) for part in re.split(r"[/、;|]|或|,(?=\d{7})", text)]
    numbers += [_digits(part) for part in (*str(value).splitlines(), *text.split()) if len(part) >= len("00005550101")]
    sure = [number for number in numbers if re.fullmatch(r"1[3-9]\d{9}|0\d{9,11}|\d{7,8}|\d{6}", number)]
    best = min(sure, key=lambda number: not number.startswith("1"), default="")
    return (best or _digits(text)[:30]), bool(best)


def _digits(text: str) -> str:
    """A number without blanks, hyphens, points, its country and what is written beside it."""
    number = re.sub(r"[\s\-—－,.]|\(.*?[^\d()].*?\)|[()]|^[^\d+]+:?", "", text) if "E+" not in text else text
    return re.sub(r"^(\+?86)(?=1\d{10}$)", "", number)


def read_month(value: object) -> str | None:
    """1973.01, 1973年1月, 1973-01-05, 197301, a date or Excel's number of a day → "1973-01"; None if unreadable.

    A number 1973.1 is October: Excel drops the last nought of 1973.10. A number 1973.3 is March.
    """
    if isinstance(value, date):
        return f"{value.year:04d}-{value.month:02d}"
    if isinstance(value, float) and not value.is_integer():
        whole, _dot, rest = f"{value:.2f}".partition(".")
        return _month(whole, rest) or _month(whole, rest.rstrip("0"))
    text = _month_in_digits(re.sub(r"\d{1,2}:\d\d(:\d\d)?$|生$", "", squeezed(value)))
    if text.isdecimal() and len(text) == len("26665"):
        day = EXCEL_EPOCH + timedelta(days=int(text))
        return f"{day.year:04d}-{day.month:02d}"
    parts = re.fullmatch(r"(\d{4}|\d\d(?=[.\-/年]))(?:[.,\-/年]?)(\d{1,2})(?:[.,\-/月]?(?:[0-3]?\d[日号]?)?)", text)
    if parts is None:
        return None
    year = parts[1] if len(parts[1]) > 2 else f"{19 if parts[1] > '20' else 20}{parts[1]}"  # noqa: PLR2004 - 73.01
    return _month(year, parts[2])


def _month_in_digits(text: str) -> str:
    """一九七五年三月 and Mar-75 → 1975年3月 and 75年3月."""
    if (english := _ENGLISH.fullmatch(text)) and english[1] in _ENGLISH_MONTHS:
        return f"{english[2]}年{_ENGLISH_MONTHS.index(english[1]) + 1}月"
    return in_digits(text)


def in_digits(text: str) -> str:
    """二〇二五年三月五日 → 2025年3月5日."""
    year, sign, month = text.replace("元月", "1月").partition("年")
    month = re.sub("[一二三四五六七八九十]+", lambda word: str(read_numeral(word[0]) or word[0]), month)
    return f"{year.translate(_DIGITS)}{sign}{month}"


def is_only_year(value: object) -> bool:
    """1975 and 1975年 name no month."""
    return bool(re.fullmatch(r"(?:19|20)\d\d年?", squeezed(value)))


def _month(year: str, month: str) -> str | None:
    if month and 1900 <= int(year) <= 2100 and 1 <= int(month) <= 12:  # noqa: PLR2004 - a month of a life
        return f"{year}-{int(month):02d}"
    return None


def read_day(value: object) -> str | None:
    """2025年3月15日 → 2025-03-15, 2025.3 → 2025-03; None if unreadable."""
    if isinstance(value, float) and f"{value:.2f}".endswith("10"):  # 2025.1 was January, or 2025.10
        return None
    parts = re.fullmatch(r"(20\d{2})[年.\-/](\d{1,2})(?:[月.\-/](?:(\d{1,2})日?)?)?", squeezed(value))
    day = "-".join(part.zfill(2) for part in parts.groups() if part) if parts else ""
    try:
        date.fromisoformat(day if day.count("-") > 1 else f"{day}-01")
    except ValueError:
        return None
    return day


def by_identity_number(value: object) -> tuple[str, str]:
    """Sex and birth month from a national ID number. The number itself is never stored."""
    number = re.fullmatch(r"\d{6}(\d{4})(\d\d)\d{4}(\d)[\dXx]", squeezed(value))
    if number is None:
        return "", ""
    sex = "" if is_rounded(value) else "male" if int(number[3]) % 2 else "female"
    return sex, _month(number[1], number[2]) or ""


def is_rounded(identity: object) -> bool:
    """Excel keeps 15 digits of a number. The 17th of an ID number tells the sex."""
    text = squeezed(identity)
    is_number = isinstance(identity, int | float) and len(text) > len("123456789012345")
    return is_number or bool(re.fullmatch(r"\d{15}000|\d\.\d+[Ee]\+17", text))


def read_years(value: object) -> tuple[int, ...] | None:
    """“2017”, “2017、2018年已述职”, “2017-2019” → the years; None if unreadable."""
    text = re.sub(r"已?述职|年度?|\(.*?\)", "", squeezed(value))
    if text in {"", "否", "未"}:
        return ()
    years: set[int] = set()
    for part in re.split(r"[、,;和/]", text):
        span = re.fullmatch(r"(20\d{2})(?:[-—–~至到]+(20\d{2}))?", part)
        if span is None:
            return None
        years |= set(range(int(span[1]), int(span[2] or span[1]) + 1))
    return tuple(sorted(years))


def read_level(value: object) -> str | None:
    """镇人大代表, 镇级, 青禾镇人大代表 → town; None if no level is named, or several."""
    named = {LEVELS[word] for word in _LEVEL.findall(squeezed(value))}
    return named.pop() if len(named) == 1 else None


def listed_levels(value: object) -> list[str]:
    """区、镇代表 → district and town. Empty unless several are listed: 某区某镇代表 names a place."""
    listed = _SEVERAL_LEVELS.fullmatch(squeezed(value))
    return list(dict.fromkeys(LEVELS[word] for word in re.findall(_WORD, listed[0]))) if listed else []


def role_in(text: str) -> str:
    """兼任第一代表小组组长 → leader; empty where no role in a group is named."""
    named = re.fullmatch(r"兼?(?:任|担任)?(?:.*小组|.{1,3}组)?(副?组长|组员|成员)", text)
    return GROUP_ROLES[named[1]] if named else ""


class NamedTerm(NamedTuple):
    """A term that a title names. `place` is what stands before it (江州市), and may be empty."""

    place: str
    number: int


def terms_in_title(title: str) -> list[NamedTerm] | None:
    """Return the terms in 云岚区第十一届、青禾镇第十五届人大代表名册; None if the title names none."""
    named = [(place, read_numeral(number)) for place, number in _TERM_IN_TITLE.findall(title)]
    return [NamedTerm(place, number) for place, number in named if number] or None


def terms_by_level(terms: Sequence[NamedTerm], levels: Collection[str]) -> dict[str, NamedTerm]:
    """Return the one term that is named for each of a roster's levels. A 市 may be of a county's level."""
    by_level = {}
    for level in levels:
        own = {term for term in terms if _LEVEL_OF_PLACE.get(term.place[-1:]) == level}
        unplaced = {term for term in terms if not term.place and len(levels) == 1}
        cities = {term for term in terms if term.place.endswith("市") and level == "county" and "city" not in levels}
        if len(fitting := own or unplaced or cities) == 1:
            by_level[level] = fitting.pop()
    return by_level


def names_level(heading: str) -> bool:
    """“一、市人大代表（3人）” does; 城关镇代表团 names a place."""
    return level_in_title(heading) is not None or _LEVEL_ALONE.match(squeezed(heading)) is not None


def level_in_title(title: str) -> str | None:
    """The one level that a title names (“2019年度述职市人大代表名单”); None if it names none or several."""
    named = {LEVELS[word] for word in _LEVEL_IN_TITLE.findall(title)}
    return named.pop() if len(named) == 1 else None
