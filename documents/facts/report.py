"""Facts of the duty report (述职报告): a cover and a body whose headings follow the official levels."""

import re
from dataclasses import dataclass
from typing import Annotated

from documents.facts.base import ByDeputy
from documents.placeholder import P
from documents.spelling import any_spelling

_ONE = re.compile(r"[一二三四五六七八九十]{1,3}、")
_TWO = re.compile(r"（[一二三四五六七八九十]{1,3}）|\([一二三四五六七八九十]{1,3}\)")
_TITLE = re.compile(r"[^，。；：]{0,30}(?:述职|履职|履行代表职责|履行职责)(?:情况)?的?(?:报告|汇报|总结|发言)(?:稿)?")
_HEARERS = r"(?:代表|委员|领导|选民|同志|主任|主席|乡亲|来宾|朋友|人员|父老)们?"
_ADDRESS = r"(?:[尊敬亲][敬爱]的|在座的?|各位|主任|主席[、，]|同志们|(?:选民|代表|乡亲)(?:同志|朋友|代表)?们)"
# to the colon, which a sentence may follow; or a line that holds nothing but those who are addressed
_GREETING = re.compile(rf"{_ADDRESS}[^。；：:]{{0,40}}[：:]|(?={_ADDRESS})[^。；：:我]{{0,40}}{_HEARERS}[，,、！!]?$")
BEFORE_GREETING = 5  # lines of title, name and date
_NAMED = re.compile(r"^（|）$|^(?:述职人|报告人|述职代表|代表|姓名)[：:]?")
_OFFICE = re.compile(r"(?:(?!我|本人|大家)[^，。；：！]{0,24}(?:代表|小组|书记|主任|镇|乡|村|区|县|市|公司|长))?[：:]?")
_DIGIT = r"[\d〇○零一二三四五六七八九十]"
_DATE = re.compile(rf"[（(]?{_DIGIT}{{4}}年{_DIGIT}{{1,3}}月(?:{_DIGIT}{{1,3}}日)?[）)]?")
_THANKS = r"(?:谢谢|感谢)[^。，]{0,6}[。！]?"
_CLOSING = re.compile(
    rf"(?:(?:以上|特此)[^。]{{0,30}}(?:评议|审议|指正|报告|汇报|述职)[^。]{{0,12}}"
    rf"|(?:[^。]{{0,24}}[，。])?[^。，]{{0,8}}请[^。，]{{0,16}}(?:评议|审议|指正|批评|监督)[^。]{{0,8}}"
    rf"|[^。，]{{0,8}}(?:述职|汇报|报告)(?:完毕|到此结束))[。！，]?(?:{_THANKS})?|{_THANKS}"
)
PLAIN, FIRST, SECOND = 0, 1, 2


@dataclass(frozen=True, kw_only=True, slots=True)
class Line:
    """One paragraph of a report and its level: FIRST for 一、, SECOND for （一）, PLAIN for everything below."""

    level: int
    text: Annotated[str, P("文字", "paragraph text")]

    @property
    def first(self) -> Annotated[bool, P("一级标题", "a short paragraph starting with 一、")]:
        return self.level == FIRST

    @property
    def second(self) -> Annotated[bool, P("二级标题", "a short paragraph starting with （一）")]:
        return self.level == SECOND

    @property
    def plain(self) -> Annotated[bool, P("正文段落", "any other paragraph")]:
        return self.level == PLAIN


MAX_HEADING = 40  # characters; a longer paragraph that begins 一、 is running text


def lines_of(text: str) -> tuple[Line, ...]:
    """The paragraphs of a text that are not blank, each with its level."""
    lines = []
    for raw in text.splitlines():
        paragraph = raw.strip().replace("\t", "\u3000\u3000")  # the cells of a row
        if not paragraph:
            continue
        short = len(paragraph) <= MAX_HEADING
        level = FIRST if short and _ONE.match(paragraph) else SECOND if short and _TWO.match(paragraph) else PLAIN
        lines.append(Line(level=level, text=paragraph))
    return tuple(lines)


@dataclass(frozen=True, kw_only=True, slots=True)
class DutyReport(ByDeputy):
    """述职报告: the frozen text of one deputy's report."""

    period: Annotated[str, P("报告期间", "reporting period")]
    text: Annotated[str, P("全文", "report text, one paragraph per line, without title or greeting")]
    greeting: Annotated[str, P("称谓", "audience addressed (各位委员 / 各位选民)")]
    words: Annotated[int, P("字数", "word count, as in Word; 0 = not stated")] = 0

    @property
    def salutation(self) -> Annotated[str, P("开头称呼", "deputy's own greeting; otherwise the standard one")]:
        return self._parts[0].rstrip("：:") or self.greeting

    @property
    def lines(self) -> Annotated[tuple[Line, ...], P("正文", "the paragraphs with their levels")]:
        return lines_of("\n".join(self._parts[1]))

    @property
    def closes(self) -> Annotated[bool, P("自有结语", "the report has its own closing sentence")]:
        return bool(self._parts[1]) and is_closing(self._parts[1][-1])

    @property
    def _parts(self) -> tuple[str, list[str]]:
        """The greeting, and the paragraphs without title, name, date and signature, which the paper prints itself."""
        rest = [line for raw in self.text.splitlines() if (line := raw.strip())]
        name = self.deputy
        while rest and (
            _TITLE.fullmatch(first := _squeezed(rest[0])) or _is_name(first, name) or _DATE.fullmatch(first)
        ):
            rest.pop(0)
        greeting = _take_greeting(rest)
        while rest:
            last = _squeezed(rest[-1])
            if not (_DATE.fullmatch(last) or _is_name(last, name)):
                break
            rest.pop()
        return greeting, rest


def is_title(line: str) -> bool:
    """Whether this line ends the title of a report, as “市人大代表述职报告” does."""
    return bool(_TITLE.fullmatch(_squeezed(line)))


def is_greeting(line: str) -> bool:
    """Whether this line begins by addressing the audience."""
    return bool(_GREETING.match(line))


def is_date(line: str) -> bool:
    return bool(_DATE.fullmatch(_squeezed(line)))


def is_closing(line: str) -> bool:
    """Whether this is a report's last sentence, such as “以上报告，请予评议。”"""
    return bool(_CLOSING.fullmatch(line.strip()))


def _squeezed(line: str) -> str:
    return line.replace(" ", "").replace("\u3000", "")


def _take_greeting(lines: list[str]) -> str:
    """Remove the greeting from the lines and return it. It may follow a title of the deputy's own, and span lines."""
    start = next((at for at, line in enumerate(lines[:BEFORE_GREETING]) if "。" in line or _GREETING.match(line)), None)
    parts = []
    while start is not None and start < len(lines) and (greeting := _GREETING.match(lines[start])):
        parts.append(greeting.group().rstrip("，,、！! "))
        after = lines[start][greeting.end() :].strip()
        lines[start : start + 1] = [after] if after else []
        if greeting.group().endswith(("：", ":")):
            break
    return "、".join(part.rstrip("：:") for part in parts)


def _is_name(line: str, name: str) -> bool:
    """Whether a line is the deputy's name, perhaps with what they are: “青禾镇人大代表 张伟”."""
    before, count = re.subn(f"{any_spelling(name)}$", "", _NAMED.sub("", line))
    return bool(count and line != before and _OFFICE.fullmatch(before))
