"""Guess from keywords which of the plan's content items a report covers.

This is only a reminder. What counts is what the deputy ticks when submitting.
"""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from documents.facts.report import is_closing
from documents.numerals import chinese_number
from evaluation.cycle.report.questions import question_under, without_questions

_NOT_WORDS = re.compile(r"[^\w]+|[的和与及或其中对在是了为等所把被以地得各本该上下会]")
COMMON = {
    *("代表", "人大", "工作", "情况", "履职", "职务", "群众", "选民", "活动", "会议", "履行", "职责"),
    *("执行", "能力", "提高", "意见", "重要", "其他", "原选"),
}
# synonyms for the closing topics of nearly every report
ALSO = {"不足": ("存在问题", "存在的问题", "差距", "短板", "不够"), "改进": ("打算", "努力方向", "下一步", "今后")}
_NUMBER = re.compile(r"^[（(]?[一二三四五六七八九十\d]{1,3}[）)、.．]\s*")
HEADING = 60  # characters; a longer paragraph is no heading
_SHORT_HEADING = 18  # characters: one line of the paper, and two of a phone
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
    return [
        any(is_heading_of(paragraph.partition("\n")[0], item) for paragraph in paragraphs)
        if any(is_heading_of(line, item) for line in text.splitlines())
        else _is_found(pairs, paragraphs)
        for item, pairs in zip(items, telling, strict=True)
    ]


def is_heading_of(line: str, item: str) -> bool:
    """Whether the line is this item's own words or their short form, perhaps numbered."""
    return item == line.strip() or _NUMBER.sub("", line.strip()).rstrip("：:") in {item, _shortened(item)}


def _shortened(item: str) -> str:
    """A long item's first clause, with as much of an enumeration as fits."""
    if len(item) <= _SHORT_HEADING:
        return item
    clause = re.split("[，；]", item)[0]
    while len(clause) > _SHORT_HEADING and "、" in clause:
        clause = clause.rpartition("、")[0]
    return clause if len(clause) >= _SHORT_HEADING // 3 else item


def without_headings(text: str, items: Sequence[str]) -> str:
    return "\n".join(line for line in text.splitlines() if not any(is_heading_of(line, item) for item in items))


def numbered(item: str, items: Sequence[str]) -> str:
    """The item as a heading of the first level: “三、…”. It is shortened unless another would read the same."""
    is_distinct = sum(_shortened(other) == _shortened(item) for other in items) == 1
    return f"{chinese_number(items.index(item) + 1)}、{_shortened(item) if is_distinct else item}"


def end_of_heading(text: str, item: str) -> int | None:
    """Where the line ends that is the item's heading, or holds its words."""
    lines = re.finditer(r"[^\n]+", text)
    return next((line.end() for line in lines if item in line.group() or is_heading_of(line.group(), item)), None)


def with_section(text: str, section: str) -> str:
    """Add a heading with its lines at the end, but before the closing sentence."""
    body, _break, last = text.rstrip().rpartition("\n")
    parts = (body.rstrip(), section, last) if is_closing(last) else (text.rstrip(), section)
    return "\n\n".join(filter(None, parts)) + "\n"


def missing_headings(text: str, items: Sequence[str]) -> list[str]:
    """The items that the text neither covers nor names."""
    covered = zip(items, spoken_about(text, items), strict=True)
    return [item for item, is_covered in covered if not is_covered and end_of_heading(text, item) is None]


def with_outline(text: str, items: Sequence[str], *, you: str = "您") -> str:
    """Add a heading and its question for each item that the text does not cover yet."""
    for item in missing_headings(text, items):
        text = with_section(text, f"{item}\n{question_under(item, you=you)}")
    return text


def _distinctive_pairs(items: Sequence[str]) -> list[set[str]]:
    found = [{*_pairs(item)} - COMMON for item in items]
    often = Counter(pair for pairs in found for pair in pairs)
    return [{pair for pair in pairs if often[pair] == 1} or pairs for pairs in found]


def _pairs(text: str) -> list[str]:
    words = [word for word in _NOT_WORDS.split(text) if word]
    return [word[at : at + 2] for word in words for at in range(len(word) - 1)]


def _written(text: str, items: Sequence[str]) -> list[str]:
    """Paragraphs, each with the heading above it; headings alone are left out."""
    heading, found, is_awaited = "", [], False
    for raw in without_questions(text).splitlines():
        line = raw.strip()
        if not line or is_closing(line):
            continue
        is_own = any(is_heading_of(line, item) for item in items)
        is_short = len(line) <= HEADING and "。" not in line and not line.endswith(("！", "；", "."))
        # under the plan's own heading a few words without a full stop are an answer
        if is_own or (is_short and (not is_awaited or _NUMBER.match(line))):
            heading, is_awaited = line, is_own
        else:
            found.append(f"{heading}\n{line}")
            is_awaited = False
    return found


def _is_found(pairs: set[str], paragraphs: Sequence[str]) -> bool:
    wanted = min(ENOUGH, len(pairs))
    others = [word for pair in pairs for word in ALSO.get(pair, ())]
    return any(
        sum(pair in paragraph for pair in pairs) >= wanted or any(word in paragraph for word in others)
        for paragraph in paragraphs
    )
