"""Guess from keywords which of the plan's content items a report covers.

This is only a reminder. What counts is what the deputy ticks when submitting.
"""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

_NOT_WORDS = re.compile(r"[^\w]+|[的和与及或其中对在是了为等所把被以地得各本该上下会]")
COMMON = {
    *("代表", "人大", "工作", "情况", "履职", "职务", "群众", "选民", "活动", "会议", "履行", "职责"),
    *("执行", "能力", "提高", "意见", "重要", "其他", "原选"),
}
# synonyms for the closing topics of nearly every report
ALSO = {"不足": ("存在问题", "存在的问题", "差距", "短板", "不够"), "改进": ("打算", "努力方向", "下一步", "今后")}
HEADING = 60  # characters; a longer paragraph is no heading
ENOUGH = 2  # distinctive bigrams needed in one paragraph


@dataclass(frozen=True, slots=True)
class ContentLine:
    """A content item's status according to the text, the deputy and the reviewer."""

    order: int
    text: str
    found: bool
    covered: bool
    missing: bool


def spoken_about(text: str, items: Sequence[str]) -> list[bool]:
    """For each item whether a paragraph of the text is about it. A heading with nothing below it does not count."""
    telling = _distinctive_pairs(items)
    paragraphs = _written(text, items)
    return [_is_found(pairs, paragraphs) for pairs in telling]


def with_outline(text: str, items: Sequence[str]) -> str:
    """Append a heading for each item that the text does not cover yet."""
    missing = [item for item, found in zip(items, spoken_about(text, items), strict=True) if not found]
    fresh = [item for item in missing if item not in text]
    return "\n\n".join([text.rstrip(), *fresh]).strip() + "\n" if fresh else text


def _distinctive_pairs(items: Sequence[str]) -> list[set[str]]:
    found = [{*_pairs(item)} - COMMON for item in items]
    often = Counter(pair for pairs in found for pair in pairs)
    return [{pair for pair in pairs if often[pair] == 1} or pairs for pairs in found]


def _pairs(text: str) -> list[str]:
    words = [word for word in _NOT_WORDS.split(text) if word]
    return [word[at : at + 2] for word in words for at in range(len(word) - 1)]


def _written(text: str, items: Sequence[str]) -> list[str]:
    """Paragraphs, each with the heading above it; headings alone are left out."""
    heading, found = "", []
    for raw in text.splitlines():
        line = raw.strip()
        if not line:
            continue
        if line in items or (len(line) <= HEADING and "。" not in line and not line.endswith(("！", "；", "."))):
            heading = line
        else:
            found.append(f"{heading}\n{line}")
    return found


def _is_found(pairs: set[str], paragraphs: Sequence[str]) -> bool:
    wanted = min(ENOUGH, len(pairs))
    others = [word for pair in pairs for word in ALSO.get(pair, ())]
    return any(
        sum(pair in paragraph for pair in pairs) >= wanted or any(word in paragraph for word in others)
        for paragraph in paragraphs
    )
