"""Finds the title of a law among the lines before its first article. Pure."""

import re
from collections.abc import Iterator, Sequence
from typing import Final

MOST_LINES: Final = 5
LONGEST_LINE: Final = 100
SEARCHED_LINES: Final = 60
ENDING: Final = re.compile(
    r"(法|法典|条例|规定|规则|细则|通则|准则|守则|决定|决议|制度|意见|通知|方案|章程|解释|修正案|纲要|规程|规范|指引|指南"
    r"|安排|批复|答复|标准|职责|程序|公约|手册|报告|讲话)([（(][^（()）]{1,20}[）)])*$"
)
LABEL: Final = re.compile(r"附\s*[件录]?\s*[0-9０-９一二三四五六七八九十-]*\s*[:：.、]?")
NO_TITLE: Final = re.compile(
    r"[。；;]|[：:，]$|\d{4}\s*年\s*\d+\s*月\s*\d+\s*日|[〔\[【]\d{4}[〕\]】]|^[（(]?第.{1,8}号|(文件|公告|令)$"
    r"|^[一二三四五六七八九十\d]+[、.．]|^[（(][一二三四五六七八九十\d]+[）)]|^目\s*录$|^(来源|时间|发布\w*)[：:]|[>＞]"
)
"""A sentence, a date, a document number, a letterhead, a numbered heading, or what a website puts above a text."""


def find_title(lines: Sequence[str], *, has_articles: bool) -> tuple[str, range]:
    """The title and the lines that it takes.

    A title may run over several lines. An order or a notice that issues the law may stand before it.
    """
    first = next((place for place, line in enumerate(lines) if not LABEL.fullmatch(line)), None)
    if first is None:
        return "", range(0)
    if lines[first].startswith("#"):
        end = first + 1
        while end < len(lines) and lines[end].startswith("# ") and not ENDING.search(lines[end - 1]):
            end += 1
        return _joined(lines[first:end]), range(first, end)
    spans = list(_spans(lines[:SEARCHED_LINES], longest=has_articles))
    if not has_articles:
        spans = [span for span in spans[:1] if not any("。" in line for line in lines[: span.start])]
    titles = [(_joined(lines[span.start : span.stop]), span) for span in spans]
    for title, span in titles:
        if f"《{title}》" in _joined(lines[: span.start]):
            return title, span
    return titles[0] if titles else (_joined(lines[first : first + 1]), range(first, first + 1))


def _spans(lines: Sequence[str], *, longest: bool) -> Iterator[range]:
    """Runs of lines that together read like a title."""
    start = 0
    while start < len(lines):
        ends: list[int] = []
        for end in range(start + 1, min(start + MOST_LINES, len(lines)) + 1):
            line = lines[end - 1]
            is_repeated = bool(ends) and _joined(lines[start : ends[-1]]).startswith(_joined([line]))
            if len(line) > LONGEST_LINE or LABEL.fullmatch(line) or NO_TITLE.search(line) or is_repeated:
                break
            if ENDING.search(_joined(lines[start:end])) and (longest or not ends or line[0] in "的（("):
                ends.append(end)
        if ends:
            yield range(start, ends[-1])
        start = ends[-1] if ends else start + 1


def _joined(lines: Sequence[str]) -> str:
    """Titles are spaced out for the eye; only between Western words does a space belong to them."""
    words = " ".join(" ".join(line.strip("#* ") for line in lines).split())
    return re.sub(r"(?<=[^ -~]) | (?=[^ -~])", "", words)
