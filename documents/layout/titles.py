"""Breaks titles into lines of the shape 梯形 or 菱形 without splitting words (GB/T 9704-2012, 7.3.1)."""

import re
import unicodedata
from functools import lru_cache
from itertools import accumulate, combinations, pairwise
from math import ceil

LINE = 19  # characters of 2号 (22 pt) in 156 mm, one less than fit, so that no word processor breaks the line again
_PREFERRED = 18
_MAX_LINES = 4
_NEVER_FIRST = "的了和与及或、，。：；？！）》”’』」】·—…%"
_NEVER_LAST = ("关于", *"、（《“‘『「【·—第")
# words after which, or before which, a title is best broken
_AFTER = (
    "人民代表大会",
    "常务委员会",
    "人大常委会",
    "主席团",
    "代表小组",
    "年度",
    "活动",
    "工作",
    "情况",
    "代表",
    "的",
    "）",
    "》",
)
_BEFORE = ("关于", "开展", "述职", "评议", "民主测评", "实施方案", "情况", "（", "《")
# never split
_TOGETHER = re.compile(r"第[一二三四五六七八九十百\d]+(?:代表小组|[次届批轮])|(?:[省市区县镇乡]、?)+人大代表")
# places between two words which jieba takes for one, such as 年市 and 人民代表大会常务委员会
_BETWEEN = re.compile(r"(?<=\d年)(?![度初底中末终])|(?=常务委员会)")
# terms of several words, which are never split either
_UNSPLIT = (
    "人民代表大会主席团", "人大主席团", "人民代表大会", "常务委员会", "人大常委会", "人大代表", "代表小组", "述职报告",
    "述职评议", "民主测评", "实施方案", "工作方案", "征求意见", "会议通知", "报告单", "统计表", "工作评议", "评议意见",
    "评议会", "意见书",
)  # fmt: skip


def width(text: str) -> float:
    """Width in characters: half for Latin letters and digits."""
    return sum(1.0 if unicodedata.east_asian_width(char) in "WFA" else 0.5 for char in text)


@lru_cache(maxsize=4096)  # takes a millisecond, and many papers have the same title
def shape_title(text: str, line: int = LINE) -> tuple[str, ...]:
    """The lines of a title, of `line` characters at most. A title that contains newlines is broken only there."""
    if "\n" in text:
        return tuple(text.split("\n"))
    if width(text) <= line:
        return (text,)
    breaks = _breaks(text)
    reach = [0.0, *accumulate(map(width, text))]  # width up to each place
    for count in range(ceil(reach[-1] / line), _MAX_LINES + 1):
        places = combinations(sorted(breaks), count - 1)
        fitting = [
            _cut(text, at)
            for at in places
            if all(reach[b] - reach[a] <= line for a, b in pairwise((0, *at, len(text))))
        ]
        if fitting:
            return min(fitting, key=lambda lines: _cost(lines, breaks))
    return (text,)  # longer than four lines: the word processor wraps it


def _cut(text: str, at: tuple[int, ...]) -> tuple[str, ...]:
    return tuple(text[a:b] for a, b in pairwise((0, *at, len(text))))


def _breaks(text: str) -> dict[int, float]:
    """The positions where a line may end, each with its cost."""
    import rjieba  # noqa: PLC0415 - its dictionary takes 40 MB, and a short title does not need it

    words = (word for part in _BETWEEN.split(text) for word in rjieba.cut(part))
    between_words = set(accumulate(map(len, words)))
    inside = {
        at
        for word in _UNSPLIT
        for start in range(len(text))
        if text.startswith(word, start)
        for at in range(start + 1, start + len(word))
    } | {at for found in _TOGETHER.finditer(text) for at in range(found.start() + 1, found.end())}
    allowed = {}
    for at in range(2, len(text) - 1):
        before, after = text[at - 1], text[at]
        torn = (before.isascii() and after.isascii()) or (before.isdigit() and after in "年月日")
        if at in inside or torn or after in _NEVER_FIRST or text[:at].endswith(_NEVER_LAST):
            continue
        if at in between_words:
            allowed[at] = 0.0 if text[:at].endswith(_AFTER) or text[at:].startswith(_BEFORE) else 6.0
    return allowed or dict.fromkeys(range(1, len(text)), 9.0)


def _cost(lines: tuple[str, ...], breaks: dict[int, float]) -> float:
    widths = [width(line) for line in lines]
    at, cost = 0, 0.0
    for line in lines[:-1]:
        at += len(line)
        cost += breaks[at]
    steps = [b - a for a, b in pairwise(widths)]
    cost += sum(4.0 for step in steps if step == 0)  # equal lines form neither shape
    if len(widths) > 2 and widths[1] < min(widths[0], widths[-1]):  # noqa: PLR2004 - a short middle line forms neither shape
        cost += 12.0
    cost += sum(2.0 for line in widths if line > _PREFERRED)
    return cost + (max(widths) - min(widths)) * 0.4 + abs(sum(steps)) * 0.05
