"""The points of a review's 评议意见, which the office writes as running text. Pure."""

import re
from dataclasses import dataclass

_NUMBER = re.compile(
    r"(?:^|(?<=[。；;：:，！\s]))"
    r"(?:[一二三四五六七八九十]{1,2}(?:[是、]|(?=要))|第[一二三四五六七八九十]{1,2}[，、]|[（(][一二三四五六七八九十\d]{1,2}[）)]"
    r"|\d{1,2}[.．、）)](?!\d)|[①-⑳])\s*"
)
_SENTENCE = re.compile(r"[^。；;！\n]+")
_DEMAND = re.compile(
    r"(?<![主重需必摘纪])要(?![求素点])|应[当该]|必须|务必|建议(?!办理)|希望|加[强大快紧]|尽快|抓紧|限期|进一步|切实|"
    r"不[足够力严高强]|不到位|不及时|滞后|缓慢|薄弱|缺乏|有待"
)
SHORTEST = 4


@dataclass(frozen=True, slots=True)
class Point:
    """`is_demand`: it is numbered, or its words ask for something. Other sentences can be listed, but need not be."""

    text: str
    is_demand: bool = True


def points_in(text: str) -> list[Point]:
    """Each numbered passage, up to the end of its paragraph, and each sentence outside them."""
    points: dict[str, Point] = {}
    for paragraph in text.splitlines():
        lead, *numbered = _NUMBER.split(paragraph.strip())
        sentences = [Point(_bare(words), bool(_DEMAND.search(words))) for words in _SENTENCE.findall(lead)]
        if lead.rstrip().endswith(("：", ":")):
            del sentences[-1:]  # it only introduces what follows
        for point in (*sentences, *(Point(_bare(words)) for words in numbered)):
            if len(point.text) >= SHORTEST:
                points.setdefault(point.text, point)
    return list(points.values())


def _bare(words: str) -> str:
    return words.strip().rstrip("。；;，,！")
