"""What leaves the product in a case, and its sentences with names and figures blanked."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from tests.true_papers import record as facts
from tests.true_papers.record import Box


@dataclass(frozen=True, slots=True)
class Text:
    """`box`: of the meeting that it belongs to. `about`: the subject of a letter. `counted`: made after the vote."""

    kind: str
    lines: tuple[str, ...]
    box: Box | None = None
    about: str = ""
    counted: bool = False


@dataclass(frozen=True, slots=True)
class Played:
    """`sealed`: the lines of each Word file and table in the archive, by its name."""

    texts: list[Text]
    sealed: dict[str, tuple[str, ...]]


def _any(*words: str) -> str:
    return f"(?:{'|'.join(words)})"


_PEOPLE = _any(facts.HOST, facts.CHIEF, facts.SCRUTINEER, *facts.TELLERS, *facts.VOTER_NAMES, facts.PRINTER)
_BLANKS = [
    (r"[0-9a-f]{64}", "〔校验码〕"),
    (r"\n|^\d+\.(?!\d)|^（?[一二三四五六七八九十]+[、）]", ""),
    (r"(?:\d{4}年)?\d+月(?:\d+日|[上中下]旬)?(?:至(?:\d{4}年)?(?:\d+月)?(?:\d+日|[上中下]旬)?)?", "〔日期〕"),
    (r"\d+(?:[.:]\d+)?", "□"),
    (_any(*(name for names in facts.SUBJECTS.values() for name in names)), "〔对象〕"),
    (_PEOPLE, "〔姓名〕"),
    (_any(*(name for office in facts.OFFICES.values() for name in (office[0], office[2]))), "某地"),
    ("[镇县市](?=人大代表)", "某级"),
    ("(?:[县市]人大常委会)?秋季..会", "〔会议〕"),
    ("(?<!勤勉)" + _any(*facts.MAXIMA), "〔项目〕"),
    ("基本满意|不满意|满意(?!度)|优秀(?!代表)|不称职|称职", "〔等次〕"),
    (r"(〔\w+〕|“〔等次〕”|“?〔等次〕”?□票)(?:、?\1)+", r"\1"),
    ("、(?:弃权|无效)□票", ""),
    ("_+", "__"),
]


def sentences_of(text: Text) -> Iterator[str]:
    """Tables give their cells."""
    for line in text.lines:
        for sentence in re.findall(r"[^。|]+。?", line):
            blanked = sentence.strip()
            for pattern, blank in _BLANKS:
                blanked = re.sub(pattern, blank, blanked)
            if re.search(r"[一-鿿]", re.sub(r"〔\w+〕", "", blanked)):
                yield blanked.rstrip("。；")
