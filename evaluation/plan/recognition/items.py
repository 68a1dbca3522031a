"""The content items of the reports (述职内容), and the basis on which a scheme rests. Pure: no Django."""

import re
from collections.abc import Iterator, Sequence

from evaluation.plan.recognition.findings import Finding
from evaluation.plan.recognition.text import CHINESE, Line, SchemeText, Sentence

_TITLE = re.compile(
    r"(?:述职|报告|评议)\w{0,4}内容|内容(?:和|与|及)?(?:要求|重点)?$|主要内容|重点内容|(?:述职|报告)(?:评议)?的?重点"
    r"|(?:下列|以下)[^，。；]{0,6}(?:述职|报告)"
)
_FIRSTLY = re.compile(rf"[{CHINESE}]是(?:要)?")
_CIRCLED = re.compile(r"[①-⑳]")
_LONGEST = 200  # characters of an item


def content_items(text: SchemeText) -> Iterator[Finding]:
    """The list below the title that names the content; else the items that one of its sentences counts up."""
    for lines in _sections(text):
        found = _listed(lines) or _counted(lines)
        if found:
            yield Finding([_item(words) for words, _sentence in found], tuple(dict.fromkeys(s for _w, s in found)))
            return


def _sections(text: SchemeText) -> Iterator[Sequence[Line]]:
    """The paragraphs below each title that speaks of the content, up to the next title of its rank."""
    for at, line in enumerate(text.lines):
        if not (
            line.sentences
            and _TITLE.search(re.split(r"[。：]", line.words)[0])
            and (line.is_title or line.level is not None)
        ):
            continue
        end = next((row for row, other in enumerate(text.lines) if row > at and _rank(other) <= _rank(line)), None)
        yield text.lines[at:end]


def _rank(line: Line) -> int:
    """A paragraph's nesting depth. Unnumbered titles count as parts, like 一、."""
    if line.level is None:
        return 1 if line.is_title else 9
    return line.level


def _listed(lines: Sequence[Line]) -> list[tuple[str, Sentence]]:
    """The numbered paragraphs of the outermost rank; without numbers, the ones that end like items of a list."""
    below = lines[1:]
    ranks = [line.level for line in below if line.level is not None]
    if ranks:
        listed = [line for line in below if line.level == min(ranks)]
    else:
        listed = [line for line in below if line.words.endswith("；")]
        if listed and below[-1].words.endswith("。"):
            listed.append(below[-1])
    return [(line.words, line.sentences[0]) for line in listed] if len(listed) > 1 else []


def _counted(lines: Sequence[Line]) -> list[tuple[str, Sentence]]:
    """一是…；二是… or ①…②… in one paragraph."""
    for line in lines:
        for pattern in (_FIRSTLY, _CIRCLED, re.compile(r"（\d+）|（[一二三四五六七八九十]+）|\d[.、]")):
            words = line.words
            marks = list(pattern.finditer(words))
            if len(marks) > 1:
                ends = [mark.start() for mark in marks[1:]] + [len(words)]
                parts = [words[mark.end() : end] for mark, end in zip(marks, ends, strict=True)]
                return [(part, line.sentences[0]) for part in parts]
    return []


def _item(words: str) -> str:
    """An item as a plan lists it: without the sign at its end, and as one sentence."""
    first, *rest = [part for part in re.split(r"。", words.strip("；。，、 ")) if part]
    whole = f"{first}：{'；'.join(rest)}" if rest else first
    return whole if len(whole) <= _LONGEST else first[:_LONGEST]


_CITED = r"(?:根据|依据|依照|按照|遵照|结合|为贯彻落实|为落实|贯彻落实)"
_BASIS = re.compile(
    rf"(?:根据|依据|依照|按照|遵照)(?P<basis>[^。]+?)(?:，(?=(?:为|经|现|决定|拟|特|继续|定于|将|制定|组织|开展|就)(?!{_CITED}))|。|，?制定本)"
)


def basis(text: SchemeText) -> Iterator[Finding]:
    """The scheme's basis: the text after 根据, before the first clause."""
    for sentence in text.sentences:
        if sentence.line and (sentence.clause and not sentence.clause.startswith("第")):
            return
        if found := _BASIS.search(sentence.text):
            yield Finding(found["basis"], (sentence,))
            return
