"""The numbered parts of a paper. One without text is left out with its heading."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Annotated

from documents.placeholder import P
from documents.statements.headings import lowered, stands_alone

NUMERALS = "一二三四五六七八九十"
_PAUSES = "，；：、,;:"
_SENTENCE_END = re.compile("[。！？….!?][”’）)]*$")
_ONLY_A_COUNT = re.compile(r"[^，；：。\n\d]+\d+(?:人次|[人名条项件个])。")  # 评议中共提出问题1项。


@dataclass(frozen=True, slots=True)
class PartRow:
    heading: Annotated[tuple[str, ...], P("部分标题", "numbered heading, unless this is the only part")]
    paragraphs: Annotated[tuple[str, ...], P("部分正文", "the part's text, by paragraph")]


def paragraphs(*texts: str) -> str:
    return "\n".join(filter(None, texts))


def whole_sentences(typed: str) -> str:
    """Join typed lines that do not end a sentence to the next, and close the last. Only punctuation is added."""
    lines = [line.strip() for line in typed.splitlines() if line.strip()]
    joined = ""
    for place, line in enumerate(lines, 1):
        if _SENTENCE_END.search(line) or stands_alone(line):
            joined += f"{line}\n"
        elif place == len(lines) or stands_alone(lines[place]):
            joined += f"{line}\n" if line.endswith(("：", ":")) else f"{line.rstrip(_PAUSES)}。\n"
        else:
            joined += line if line[-1] in _PAUSES else f"{line}；"
    return joined.rstrip("\n")


def short_body(name: str) -> str:
    """Return the name of a congress or its committee in short."""
    return name.replace("人民代表大会", "人大").replace("常务委员会", "常委会")


def in_a_row(names: Iterable[str]) -> str:
    """Parted by 、. A name that has one itself stands in quotation marks, or it would read as two."""
    return "、".join(f"“{name}”" if "、" in name else name for name in names)


def numbered(parts: Iterable[tuple[str, str]], *, after: int = 0, are_quoted: bool = False) -> tuple[PartRow, ...]:
    """Number the parts, each a heading and a text. `after`: how many numbered parts stand before them.

    A part that only gives a count has no heading: it joins the part before it, or else the paper's opening.
    `are_quoted`: the texts are other people's words, whose heading says what they are.
    """
    opening: list[PartRow] = []
    filled: list[tuple[str, str]] = []
    for heading, text in parts:
        if are_quoted or not _ONLY_A_COUNT.fullmatch(text):
            filled += [(heading, text)] * bool(text)
        elif filled:
            filled[-1] = filled[-1][0], paragraphs(filled[-1][1], text)
        else:
            opening.append(PartRow((), (text,)))
    has_headings = after + len(filled) > 1
    filled = [(heading, lowered(text)) for heading, text in filled] if has_headings else filled
    rows = (
        PartRow((f"{numeral}、{heading}",) * has_headings, tuple(text.split("\n")))
        for numeral, (heading, text) in zip(NUMERALS[after:], filled, strict=False)
    )
    return (*opening, *rows)


def under_a_heading(text: str) -> tuple[PartRow, ...]:
    """A typed text, line by line, with its own headings one level lower."""
    lines = filter(str.strip, lowered("\n".join(text.splitlines())).split("\n"))
    return tuple(PartRow((line,), ()) if stands_alone(line) else PartRow((), (line,)) for line in lines)


def enumerated(sentences: Iterable[str]) -> str:
    """1.…；2.…。 A single one has no number."""
    listed = list(sentences)
    lines = [f"{number}.{line}" for number, line in enumerate(listed, 1)] if listed[1:] else listed
    return "；\n".join(lines) + "。" * bool(lines)
