"""Which Word file belongs to which row, and the two parts of its text. Pure."""

import re
from collections.abc import Mapping
from pathlib import PurePosixPath

from evaluation.base.table_reader.cells import squeezed

OPENING = 300  # characters at the beginning of a file in which its title stands
SHORTEST_TITLE = 4
_NUMBER = re.compile(r"第0*(\d{1,9})号|^(?:建议|[A-Za-z]{1,3}\.?)?0*(\d{1,9})(?![\d年月届])")
_CONTACT = re.compile(r"(?:联系电话|联系方式|电话|手机号?码?|通[讯信]地址|住址|邮政编码|邮编|身份证号?码?)\s*[:：\t]")
_PROPOSAL = re.compile(
    r"(?:[一二三四五][、.])?(?:(?:具体|几点|意见和?|对策|有关|相关)?建议(?:意见|措施|如下)?(?:[:：]|$)"
    r"|(?=(?:为此|因此|鉴于此)[,，]?.{0,8}建议))"
)
_SITUATION = re.compile(r"(?:一[、.])?情况和问题[:：]?")


def number_of_file(name: str, opening: str, titles: Mapping[int, str]) -> int | None:
    """The row, by its number, that a file is about. A title decides; the number in the name only if no title does."""
    stem = squeezed(PurePosixPath(name).stem)
    named = max(_NUMBER.finditer(stem), key=lambda match: bool(match[1]), default=None)
    number = int(named[1] or named[2]) if named else None
    for text in (stem, squeezed(opening)):
        fitting = [each for each, title in titles.items() if len(title) >= SHORTEST_TITLE and title in text]
        if number in fitting:
            return number
        if len(fitting) == 1:
            return fitting[0]
    return number if number in titles else None


def parts_of(text: str, title: str) -> tuple[str, str]:
    """The background and the proposal, without the title and the form's lines of contact.

    A text in which no line begins the proposal is all background.
    """
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    lines = [line for line in lines if not _CONTACT.search(line) and squeezed(line) != squeezed(title)]
    heading = next((at for at, line in enumerate(lines) if _SITUATION.fullmatch(line)), -1)
    lines = lines[heading + 1 :]
    for at, line in enumerate(lines):
        if at and (start := _PROPOSAL.match(line)):
            return "\n".join(lines[:at]), "\n".join([line[start.end() :], *lines[at + 1 :]]).strip()
    return "\n".join(lines), ""
