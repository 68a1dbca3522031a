"""The numbered parts of a paper. One without text is left out with its heading."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Annotated

from documents.placeholder import P
from documents.statements.headings import lowered, stands_alone

NUMERALS = "一二三四五六七八九十"


@dataclass(frozen=True, slots=True)
class PartRow:
    heading: Annotated[tuple[str, ...], P("部分标题", "numbered heading, unless this is the only part")]
    paragraphs: Annotated[tuple[str, ...], P("部分正文", "the part's text, by paragraph")]


def paragraphs(*texts: str) -> str:
    return "\n".join(filter(None, texts))


def short_body(name: str) -> str:
    """Return the name of a congress or its committee in short."""
    return name.replace("人民代表大会", "人大").replace("常务委员会", "常委会")


def in_a_row(names: Iterable[str]) -> str:
    """Parted by 、. A name that has one itself stands in quotation marks, or it would read as two."""
    return "、".join(f"“{name}”" if "、" in name else name for name in names)


def numbered(parts: Iterable[tuple[str, str]], *, after: int = 0) -> tuple[PartRow, ...]:
    """`parts`: heading and text. `after`: how many numbered parts stand before them."""
    filled = [(heading, text) for heading, text in parts if text]
    has_headings = after + len(filled) > 1
    filled = [(heading, lowered(text)) for heading, text in filled] if has_headings else filled
    return tuple(
        PartRow((f"{numeral}、{heading}",) * has_headings, tuple(text.split("\n")))
        for numeral, (heading, text) in zip(NUMERALS[after:], filled, strict=False)
    )


def under_a_heading(text: str) -> tuple[PartRow, ...]:
    """A typed text, line by line, with its own headings one level lower."""
    lines = filter(str.strip, lowered("\n".join(text.splitlines())).split("\n"))
    return tuple(PartRow((line,), ()) if stands_alone(line) else PartRow((), (line,)) for line in lines)


def enumerated(sentences: Iterable[str]) -> str:
    """1.…；2.…。 A single one has no number."""
    listed = list(sentences)
    lines = [f"{number}.{line}" for number, line in enumerate(listed, 1)] if listed[1:] else listed
    return "；\n".join(lines) + "。" * bool(lines)
