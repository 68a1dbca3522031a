"""What a chart shows: lengths in per cent, for a page, which grows with its text, and for a picture.

A chart is a mapping: `title` (what it says, as a sentence), `rows` of (label, number) or, with `series`, of
(label, [a number for each]); perhaps `patterns` (of the series: grades have their own, see
`core.drawings`), `whole` (the number beside a bar is “9/12”), `note`, `head` (what the rows are, over the
first column of the table) and `column` (what the numbers beside the bars are). Scores have `values`, which are
printed in place of the numbers, and `longest`, the number of a full bar. Series differ by pattern and not only
by colour: paper is often black and white.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from zlib import crc32

PATTERNS = ("ink", "sand", "gx", "g0", "g4", "g2", "g5")  # of series that are no grades


@dataclass(frozen=True, slots=True)
class Part:
    """A stretch of a bar, in per cent of its width."""

    x: float
    width: float
    pattern: str


@dataclass(frozen=True, slots=True)
class Row:
    label: str
    parts: Sequence[Part]
    value: str
    numbers: Sequence[int | str]


@dataclass(frozen=True, slots=True)
class Bars:
    name: str  # unlike that of other charts of the page
    keys: Sequence[tuple[str, str]]  # (pattern, words)
    rows: Sequence[Row]


def bars_of(chart: Mapping[str, Any]) -> Bars:
    rows = [(str(label), [numbers] if isinstance(numbers, int) else numbers) for label, numbers in chart["rows"]]
    patterns = chart.get("patterns", PATTERNS)
    series = [str(name) for name in chart.get("series", ())]
    longest = chart.get("longest") or max((sum(numbers) for _label, numbers in rows), default=0)
    return Bars(
        name=f"chart-{crc32(repr((chart['title'], chart['rows'])).encode()):08x}",
        keys=list(zip(patterns, series, strict=False)),
        rows=[
            Row(
                label=label,
                parts=_parts(numbers, patterns, sum(numbers) if series else longest),
                value=value or (f"{numbers[0]}/{sum(numbers)}" if chart.get("whole") else str(numbers[0])),
                numbers=[value] if value else numbers,
            )
            for (label, numbers), value in zip(rows, chart.get("values") or [""] * len(rows), strict=True)
        ],
    )


def _parts(numbers: Sequence[int], patterns: Sequence[str], whole: int) -> list[Part]:
    parts, x = [], 0.0
    for number, pattern in zip(numbers, patterns, strict=False):
        if number:
            width = 100 * number / whole
            parts.append(Part(round(x, 2), round(width, 2), pattern))
            x += width
    return parts
