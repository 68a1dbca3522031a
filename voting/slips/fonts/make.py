"""Makes the font of the slips: `python -m voting.slips.fonts.make NotoSansCJK-Regular.ttc`.

It keeps ASCII and GBK of the Simplified Chinese face (Debian's fonts-noto-cjk), without hints and layout tables:
5 MB.
"""

import sys
from itertools import product
from pathlib import Path

from fontTools import subset
from fontTools.ttLib import TTCollection

TARGET = Path(__file__).parent / "NotoSansCJKsc-GBK.otf"
FACE = "Noto Sans CJK SC"
OTHERS = "·—…“”‘’〓〇✂✓𠮷"


def characters() -> set[int]:
    """ASCII, GBK and OTHERS. GB 18030 reads the same two bytes, and knows what GBK left to private use."""
    known = set(range(0x20, 0x7F)) | {ord(sign) for sign in OTHERS}
    for row, cell, codec in product(range(0x81, 0xFF), range(0x40, 0xFF), ("gb2312", "gbk", "gb18030")):
        known |= {ord(c) for c in bytes([row, cell]).decode(codec, errors="ignore") if c.isprintable() or c == "\u3000"}
    return known


def main(source: str) -> None:
    face = next(font for font in TTCollection(source, lazy=True).fonts if font["name"].getDebugName(4) == FACE)
    options = subset.Options(layout_features=[], hinting=False, notdef_outline=True, name_IDs=[0, 1, 2, 4, 5, 6, 13])
    options.drop_tables += ["GSUB", "GPOS", "GDEF", "BASE", "VORG", "vhea", "vmtx", "DSIG"]
    subsetter = subset.Subsetter(options)
    subsetter.populate(unicodes=characters())
    subsetter.subset(face)
    for table in face["cmap"].tables:
        if table.cmap and table.isUnicode():  # the one sign of GBK that Noto lacks gets another of the same meaning
            table.cmap.setdefault(ord("≒"), table.cmap[ord("≈")])
    face.flavor = None
    face.save(TARGET)


if __name__ == "__main__":
    main(sys.argv[1])
