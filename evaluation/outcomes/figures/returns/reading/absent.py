"""An office's own list may also name those who were to report and did not."""

import re
from collections.abc import Sequence

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.layouts import read_yes

_ABSENT = re.compile(
    r"(?:未能?|没有?|不)(?:参加)?述职|缓述|[缓延]期|暂缓|请假|[病事]假|缺席|未(?:参加|到会)(?!测评|评议|投票)"
)
_ALL_THE_SAME = re.compile(r"书面|已(?:于.*)?述职|已.*补述|代读|宣读|[去上往]年|选民")


def words_of_absence(headings: Sequence[str], line: Sequence[object]) -> str:
    """Return what says so in a deputy's row, or nothing."""
    cells = [(heading, squeezed(cell)) for heading, cell in zip(headings, line, strict=False)]
    if any(_ALL_THE_SAME.search(text) or ("书面" in heading and read_yes(text)) for heading, text in cells):
        return ""
    for heading, text in cells:
        if _ABSENT.search(text):
            return text
        if text and re.fullmatch("是否已?(?:完成|参加)?述职", heading) and read_yes(text) is False:
            return f"{heading}：{text}"
    return ""
