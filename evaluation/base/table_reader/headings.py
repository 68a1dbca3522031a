"""Headings between the people of a table, and what they say of those below: 一、第一代表小组（14人）, 云坪村."""

import re
from collections.abc import Sequence

from evaluation.base.table_reader.cells import names_level, squeezed
from evaluation.base.table_reader.groups import group_of_heading, place_of_heading
from evaluation.base.table_reader.headers import Header

# how headings are numbered, the outermost first
NUMBERED = (re.compile(r"[一二三四五六七八九十]+[、.]|第.{1,3}部分"), re.compile(r"\([一二三四五六七八九十]+\)"))
_HEADING = re.compile(
    r"(?:\d+[、.])?(?:.*(?:人员|名单|成员|单位|部门|领导|代表|委员|组|代表团|列席|出席|请假|缺席|缺勤|迟到|早退|到会|参会|未到)(?:\(.*\))?:?|.+\(共?\d+[人名]\):?)"
)
_COUNT = re.compile(r"共?\d+[人名]?")


def heading_and_rest(text: str) -> tuple[str, str]:
    """“云坪村代表团（2名）：邵文清、霍知远” → the heading and the names; without a heading, nothing and the text."""
    parts = re.fullmatch(r"([^:：]{1,30})[:：]\s*(\S.*)", text, re.DOTALL)
    heading = re.sub(r"共?\d+[人名]$", "", squeezed(parts[1])) if parts else ""
    is_heading = parts and (_HEADING.fullmatch(heading) or place_of_heading(heading))
    return (heading, parts[2]) if parts and is_heading else ("", text)


def leaders_in(text: str) -> dict[str, str]:
    """“组长:柳承安副组长:石晚晴、霍知远” → name → role."""
    parts = re.split(r"(副?组长):", text)[1:]
    return {
        name: role
        for role, names in zip(parts[::2], parts[1::2], strict=True)
        for name in re.split(r"[、,;。]", re.sub(r"\(.*?\)|\)|(?:联系)?电话.*", "", names))
        if name
    }


def _group_in_title(title: str) -> str | None:
    """The group in the title's line nearest to the list, without a label before it."""
    lines = (re.sub(r"^[^(:]*:(?=.)", "", re.sub(r"(?<=[组团)]),?副?组长:[^)]*$", "", line)) for line in title.split())
    groups = [
        group
        for group in map(group_of_heading, lines)
        if not re.fullmatch(r"(?:所[在属])?(?:代表)?(?:小组|团)?", group)
    ]
    return groups[-1] if groups else None


class Headings:
    """The headings that apply to the current row."""

    def __init__(self, header: Header) -> None:
        self._sections: dict[int, str] = {}
        self._group, self._group_level = header.titled(_group_in_title) or "", 0
        self._level = ""
        self._place = place_of_heading(header.titles[0]) if header.titles else ""  # a sheet for each village
        self._names_first = min(header.columns, default=0) == header.column_of("name")

    @property
    def sections(self) -> tuple[str, ...]:
        """The outermost first."""
        return tuple(self._sections.values())

    @property
    def facts(self) -> dict[str, object]:
        """Field values implied by the headings. Without a named group, people are grouped by village."""
        facts = {"group": self._group or self._place, "village": self._place, "level": self._level}
        return {field: text for field, text in facts.items() if text}

    def enter(self, texts: Sequence[str], *, numbered: bool = False) -> bool:
        """Whether this line is a heading; it ends those of its level. With `numbered` only 一、 and （一） count."""
        level = next((level for level, number in enumerate(NUMBERED) if number.match(texts[0])), None)
        if level is None and (numbered or not (_HEADING.fullmatch(texts[0]) or self._is_place(texts))):
            return False
        if not all(_COUNT.fullmatch(text) for text in texts[1:]):
            return False
        self._enter_group(texts[0], level)
        self._level = texts[0] if names_level(texts[0]) else self._level
        level = level or 0
        self._sections = {known: text for known, text in self._sections.items() if known < level}
        self._sections[level] = texts[0]
        return True

    def _is_place(self, texts: Sequence[str]) -> bool:
        """Whether the row contains only a place name. 李镇 could be a person's name."""
        return len(texts) == 1 and len(place_of_heading(texts[0])) > (2 if self._names_first else 0)

    def _enter_group(self, heading: str, level: int | None) -> None:
        """A group goes on under the villages below it, until another group or a numbered heading of its level."""
        self._place = place_of_heading(heading)
        if group := group_of_heading(heading):
            self._group, self._group_level = group, level or 0
        elif level is not None and level <= self._group_level:
            self._group = ""
