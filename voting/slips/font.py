"""Subsets the bundled font to the characters that a batch of slips needs.

fontTools makes the subset; this module adds the widths and codes that the streamed PDF needs.
"""

import io
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

SOURCE = Path(__file__).parent / "fonts" / "NotoSansCJKsc-GBK.otf"
UNKNOWN = "〓"  # printed for characters that the font lacks
EM = 1000


@dataclass(frozen=True, slots=True)
class Glyphs:
    """A subset of the font. `cids` and `widths` (in thousandths of the font size) by character."""

    cff: bytes = field(repr=False)
    cids: Mapping[str, int]
    widths: Mapping[str, int]
    ascent: int
    descent: int
    box: tuple[int, int, int, int]

    def known(self, text: str) -> str:
        return "".join(character if character in self.cids else UNKNOWN for character in text)

    def encode(self, text: str) -> str:
        """A PDF string of two-byte character ids."""
        return "<" + "".join(f"{self.cids[character]:04x}" for character in self.known(text)) + ">"

    def width(self, text: str, size: float) -> float:
        return sum(self.widths[character] for character in self.known(text)) * size / EM


@lru_cache(maxsize=8)
def glyphs_for(characters: frozenset[str]) -> Glyphs:
    """Takes half a second for new characters; cached afterwards."""
    from fontTools import subset  # noqa: PLC0415 - another half, and only who prints slips needs it
    from fontTools.ttLib import TTFont  # noqa: PLC0415

    font = TTFont(io.BytesIO(SOURCE.read_bytes()))
    options = subset.Options(layout_features=[], hinting=False, notdef_outline=True)
    subsetter = subset.Subsetter(options)
    subsetter.populate(unicodes=[*map(ord, characters), ord(UNKNOWN)])
    subsetter.subset(font)
    names = font.getBestCmap()
    head, hhea = font["head"], font["hhea"]
    cff = io.BytesIO()
    font["CFF "].cff.compile(cff, font)
    return Glyphs(
        cff=cff.getvalue(),
        cids={chr(code): int(name.removeprefix("cid")) for code, name in names.items()},
        widths={chr(code): font["hmtx"][name][0] for code, name in names.items()},
        ascent=hhea.ascent,
        descent=hhea.descent,
        box=(head.xMin, head.yMin, head.xMax, head.yMax),
    )
