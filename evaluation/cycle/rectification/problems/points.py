"""The points of a review's 评议意见, which the office writes as running text. Pure."""

import re
from dataclasses import dataclass, replace

from documents.statements.headings import POINT_NUMBER, Topic, heading_in

_SENTENCE = re.compile(r"[^。；;！\n]+")
_DEMAND = re.compile(
    r"(?<![主重需必摘纪])要(?![求素点])|应[当该]|必须|务必|建议(?!办理)|希望|加[强大快紧]|尽快|抓紧|限期|进一步|切实|"
    r"不[足够力严高强]|不到位|不及时|滞后|缓慢|薄弱|缺乏|有待"
)
SHORTEST = 4


@dataclass(frozen=True, slots=True)
class Point:
    """`is_demand`: it is numbered, or its words ask for something. Other sentences can be listed, but need not be.

    `is_suggestion`: it stands under 建议, or under a heading of demands beside one of problems. It is no problem.
    """

    text: str
    is_demand: bool = True
    is_suggestion: bool = False


def points_in(text: str) -> list[Point]:
    """A heading is no point. Where headings name problems or demands, only what stands under them is one."""
    parts: list[tuple[Topic | None, bool, list[str]]] = [(None, False, [])]
    for line in text.splitlines():
        if heading := heading_in(line):
            parts.append((heading.topic, "建议" in line.strip().removesuffix(heading.rest), []))
        parts[-1][2].append(heading.rest if heading else line)
    has_problems = any(topic == "problems" for topic, *_rest in parts)
    has_account = any(topic == "account" for topic, *_rest in parts)
    is_divided = has_problems or (has_account and any(topic == "demands" for topic, *_rest in parts))
    points: dict[str, Point] = {}
    for topic, suggests, lines in parts:
        is_asked = is_divided and topic in {"problems", "demands"}
        if is_divided and not is_asked:
            continue
        is_plain_list = is_asked and not any(POINT_NUMBER.search(line.strip()) for line in lines)
        is_suggestion = topic == "demands" and (suggests or has_problems)
        for point in _points(lines):
            is_demand = bool(_DEMAND.search(point.text)) if topic == "account" else point.is_demand or is_plain_list
            points.setdefault(point.text, replace(point, is_demand=is_demand, is_suggestion=is_suggestion))
    return list(points.values())


def _points(paragraphs: list[str]) -> list[Point]:
    """Each numbered passage, up to the end of its paragraph, and each sentence outside them."""
    points: dict[str, Point] = {}
    for paragraph in paragraphs:
        lead, *numbered = POINT_NUMBER.split(paragraph.strip())
        sentences = [Point(_bare(words), bool(_DEMAND.search(words))) for words in _SENTENCE.findall(lead)]
        if lead.rstrip().endswith(("：", ":")):
            del sentences[-1:]  # it only introduces what follows
        for point in (*sentences, *(Point(_bare(words)) for words in numbered)):
            if len(point.text) >= SHORTEST:
                points.setdefault(point.text, point)
    return list(points.values())


def _bare(words: str) -> str:
    return words.strip().rstrip("。；;，,！")
