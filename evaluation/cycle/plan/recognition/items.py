"""The content items of the reports (述职内容), and the basis on which a scheme rests. Pure: no Django."""

import re
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import takewhile
from unicodedata import numeric

from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.text import CHINESE, Line, SchemeText, Sentence

_TITLE = re.compile(
    r"(?:述职|报告|评议)\w{0,4}内容|内容(?:和|与|及)?(?:要求|重点)?$|主要内容|重点内容|(?:述职|报告)(?:评议)?的?重点"
    r"|(?:下列|以下)[^，。；]{0,6}(?:述职|报告)"
)
_LEADS_IN = re.compile(r"(?:述职|报告)[^。]*(?:内容|方面|情况|事项|包括)[^。]{0,6}：$|^(?:主要)?内容[^。]{0,8}：$")
# the number of an item, however it is written
_MARK = re.compile(
    rf"(?:^|(?<=[；。]))(?:（?(?P<number>\d{{1,2}}|[{CHINESE}])(?:[）.、，]|是要?)|第(?P<nth>[{CHINESE}])[，、]|(?P<sign>[①-⑳⑴-⒇⒈-⒛]))"
)
_FIRSTLY = re.compile(rf"[{CHINESE}]是(?:要)?")
_CIRCLED = re.compile(r"[①-⑳]")
_LONGEST = 200  # characters of an item


def content_items(text: SchemeText) -> Iterator[Finding]:
    """The list below the title that names the content; else the items that one of its sentences counts up."""
    for lines in _sections(text):
        found = _running(text, lines) or _listed(lines) or _counted(lines) or _after_colon(lines)
        if found:
            yield Finding(
                [_item(words) for words, _sentence in found if words.strip("；。，、 ")],
                tuple(dict.fromkeys(s for _w, s in found)),
            )
            return


def _sections(text: SchemeText) -> Iterator[Sequence[Line]]:
    """The paragraphs below each title that speaks of the content, up to the next title of its rank."""
    for at, line in enumerate(text.lines):
        below = text.lines[at + 1 :]
        if not line.sentences:
            continue
        if _TITLE.search(re.split(r"[。：]", line.words)[0]) and (line.is_title or line.level is not None):
            yield [line, *takewhile(partial(_is_below, _rank(line)), below)]
        elif below and _LEADS_IN.search(line.words):  # the list goes on while it keeps its rank
            yield [line, *takewhile(partial(_is_below, max(_rank(below[0]), 1) - 1), below)]
        elif re.match(rf"[^。]{{0,10}}(?:{_TITLE.pattern})[^。]{{0,10}}：.", line.words):
            yield [line]


def _running(text: SchemeText, lines: Sequence[Line]) -> list[tuple[str, Sentence]]:
    """A list that begins inside a paragraph and goes on in the next ones, for as long as its numbers do."""
    for line in lines[:2]:
        items = _numbered(line, line.words.partition("：")[2], 0) if line.sentences else []
        begun = len(items)
        for following in text.lines[line.sentences[0].line + 1 :] if items else ():
            written = "".join(sentence.text for sentence in following.sentences)
            is_part = _rank(following) <= (line.level or 1) and not items[-1][0].endswith("；")
            if is_part or not (more := _numbered(following, written, len(items))):
                break
            items += more
        if len(items) > begun:
            return items
    return []


def _numbered(line: Line, written: str, before: int) -> list[tuple[str, Sentence]]:
    """The items of a text that begins with the number after `before`."""
    marks: list[re.Match[str]] = []
    for mark in _MARK.finditer(written):
        if _number_of(mark) == before + len(marks) + 1:
            marks.append(mark)
    if not marks or marks[0].start():
        return []
    ends = [*(mark.start() for mark in marks[1:]), len(written)]
    return [(written[mark.end() : end], line.sentences[0]) for mark, end in zip(marks, ends, strict=True)]


def _is_below(rank: int, line: Line) -> bool:
    return _rank(line) > rank


def _rank(line: Line) -> int:
    """A paragraph's nesting depth. Unnumbered titles count as parts, like 一、."""
    if line.level is None:
        return 1 if line.is_title else 9
    return line.level


def _listed(lines: Sequence[Line]) -> list[tuple[str, Sentence]]:
    """The numbered paragraphs of the outermost rank; without numbers, the ones that end like items of a list.

    An item whose number is written differently, lost, or stands in the paragraph before it, is one too.
    """
    below = [line for line in lines[1:] if line.sentences]
    rank = min((line.level for line in below if line.level is not None), default=None)
    items: list[tuple[str, Sentence]] = []
    for line in below:
        words, mark = line.words, _MARK.match(line.words)
        goes_on = bool(items) and items[-1][0].endswith("；") and line.level is None
        if line.level is None and mark and _number_of(mark) == len(items) + 1:
            words = words[mark.end() :]
        elif not (goes_on or (line.level == rank and (rank is not None or words.endswith("；")))):
            continue
        while following := next((m for m in _MARK.finditer(words, 1) if _number_of(m) == len(items) + 2), None):
            if re.search(r"[：。；]（?[1一①](?:[）.、，是]|(?<=①))", words[: following.start()]):
                break  # the item counts up points of its own
            items.append((words[: following.start()], line.sentences[0]))
            words = words[following.end() :]
        items.append((words, line.sentences[0]))
    return items if len(items) > 1 else []


def _number_of(mark: re.Match[str]) -> int:
    written = mark["number"] or mark["nth"] or mark["sign"]
    return int(written) if written.isdecimal() else int(numeric(written))


def _after_colon(lines: Sequence[Line]) -> list[tuple[str, Sentence]]:
    """内容包括：…；…；…。 in one sentence. One that stands alone under its title needs no colon."""
    for sentence in (sentence for line in lines for sentence in line.sentences):
        is_alone = [sentence] == [below for line in lines[1:] for below in line.sentences]
        if "；" in (listed := (sentence.text.partition("：")[2] or sentence.text * is_alone).rstrip("；")):
            return [(part, sentence) for part in listed.split("；")]
    return []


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


_AUTHORITY = re.compile(
    r"《|法律|法规|[宪表织督举]法|条例|办法|文件|工作(?:要点|安排|计划)|[有相]关规定"
    r"|(?:人大|常委会|主席团|党委|[省市县区]委|中央|上级)[^，]{0,16}(?:精神|要求|部署|安排|规定|意见|决定)"
)
_PURPOSE = re.compile(
    r"制[定订](?:本|如下|以下|此)|特(?:制|作|提|通)|现[就将制]|(?:决定|拟)(?!是否)[^。]{0,30}(?:述职|评议|开展)|定于|如下"
)
_CARRIED_OUT = re.compile(r"(?:贯彻落实|贯彻|落实)(?P<basis>[^，。]*《[^》]+》)")


def basis(text: SchemeText) -> Iterator[Finding]:
    """The authority on which the scheme rests: 根据 in the opening, where the sentence goes on to enact it.

    What deputies do 按照 something is no basis.
    """
    opening = [
        s for s in text.sentences if not s.clause or re.search(r"^第一条|指导思想|依据|目的|总则", s.clause + s.title)
    ]
    for sentence in opening:
        match = _BASIS.search(sentence.text)
        if match is None or not _AUTHORITY.search(match["basis"].split("，")[0]):
            continue
        cited = "，".join(takewhile(_is_cited, re.split(r"，(?![^《]*》)", match["basis"])))
        alone = sentence.text.rstrip("。").endswith(cited) and match.start() == 0
        if alone or _PURPOSE.search(sentence.text, match.start("basis") + len(cited)):
            yield Finding(cited, (sentence,))
            return
        if re.match(r"(?:第一条)?为", sentence.text) or (match.start() == 0 and "开展" in sentence.text):
            yield Finding(cited, (sentence,), sure=False)
            return
    for sentence in opening:
        if (match := _CARRIED_OUT.search(sentence.text)) and _PURPOSE.search(sentence.text):
            yield Finding(match["basis"], (sentence,), sure=False)
            return


def _is_cited(clause: str) -> bool:
    return bool(_AUTHORITY.search(clause) or re.match(_CITED, clause))
