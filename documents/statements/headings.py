"""Headings that an office types into a box of running text."""

import re
from typing import Literal, NamedTuple

from documents.numerals import read_numeral

Topic = Literal["account", "problems", "demands"]

_NUMERAL = "[一二三四五六七八九十]{1,2}"
_LEVELS = (
    re.compile(rf"({_NUMERAL})[、.．]\s*"),
    re.compile(rf"[（(]({_NUMERAL})[）)]、?\s*"),
    re.compile(r"(\d{1,2})[.．、](?!\d)\s*"),
)
_NUMBER = rf"(?:(?:{_NUMERAL}|\d{{1,2}})[、.．\s]|[（(](?:{_NUMERAL}|\d{{1,2}})[）)]、?|第{_NUMERAL}部分[：:]?)?\s*"
# before each point in running text: 一是, 第二，, （三）, 4. or ⑤
POINT_NUMBER = re.compile(
    r"(?:^|(?<=[。；;：:，！\s]))"
    r"(?:[一二三四五六七八九十]{1,2}(?:[是、]|(?=要))|第[一二三四五六七八九十]{1,2}[，、]|[（(][一二三四五六七八九十\d]{1,2}[）)]"
    r"|\d{1,2}[.．、）)](?!\d)|[①-⑳])\s*"
)
_FILLER = (
    "(?:总体|总的|整体|基本|综合|主要|突出|具体|工作|履职|评议|审议|调查|测评|整改|改进|办理|取得|存在|发现|指出|提出|"
    "有关|相关|其他|几点|下一步|下步|今后|当前|的|中|[和及与、])"
)
_TOPICS: dict[Topic, str] = {
    "problems": "问题|不足|困难|差距|短板|薄弱环节",
    "demands": "意见|建议|要求|措施|方向",
    "account": "评价|情况|成效|成绩|做法|亮点|结果|事项|期限|时限",
}
_NOUN = f"(?:{'|'.join(_TOPICS.values())})"
_HEADING = re.compile(rf"({_NUMBER}[【\[]?((?:{_FILLER}*{_NOUN}){{1,3}})(?:[】\]][：:]?|[：:。]|$))\s*(.*)")
_LONGEST = 30


class Heading(NamedTuple):
    """`rest`: the text that follows it in its line."""

    topic: Topic
    rest: str


def heading_in(line: str) -> Heading | None:
    """One that only names a part (二、主要问题). A numbered line that says something (二、公开水价) is none."""
    match = _HEADING.fullmatch(line.strip())
    if match is None:
        return None
    return Heading(next(topic for topic, nouns in _TOPICS.items() if re.search(nouns, match[2])), match[3])


def stands_alone(line: str) -> bool:
    """Whether the line is to be set as a heading of the second level."""
    if heading := heading_in(line):
        return not heading.rest
    return bool(_LEVELS[1].match(line)) and len(line) <= _LONGEST and not re.search("[。；;，]", line)


def lowered(text: str) -> str:
    """For a place under a heading of the first level. A level gives way only where the one above moves into it."""
    lines = text.split("\n")
    used = [any(level.match(line.strip()) for line in lines) for level in _LEVELS]
    moving = _LEVELS[: [*used, False].index(False)]
    return "\n".join(_lowered(line, moving) for line in lines)


def _lowered(line: str, moving: tuple[re.Pattern[str], ...]) -> str:
    for level in moving:
        if match := level.match(line.strip()):
            number = f"{read_numeral(match[1]) or match[1]}." if level is _LEVELS[1] else f"（{match[1]}）"
            return number + line.strip()[match.end() :]
    return line
