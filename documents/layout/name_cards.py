"""Name cards (座签): one sheet folded across the middle, the name upright below and upside down above.

Word cannot rotate text by 180 degrees in a table, so both names are VML word art, which Word, WPS and LibreOffice
support. `fit_word_art` gives each name a box of its own shape; without `trim` LibreOffice changes the box's height.
"""

import html
import re
from xml.sax.saxutils import quoteattr

from documents.layout.fonts import TITLE
from documents.layout.titles import width

_FOLD = 148.5  # mm: the middle of A4
_PLATE = 100  # height of the usual stand for names, 200 mm wide
_WIDTH, _HEIGHT = 180, 60  # of the longest name and of the highest, mm
_LENGTH = re.compile(r"(width|height|margin-left|margin-top):(-?[\d.]+)(mm|cm|in|pt)")
_MM = {"mm": 1.0, "cm": 10.0, "in": 25.4, "pt": 25.4 / 72}
_NAMESPACES = (
    'xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office"'
    ' xmlns:w10="urn:schemas-microsoft-com:office:word"'
)
_TYPE = (
    '<v:shapetype id="_x0000_t136" coordsize="21600,21600" o:spt="136" adj="10800"'
    ' path="m@7,l@8,m@5,21600l@6,21600e"><v:formulas><v:f eqn="sum #0 0 10800"/><v:f eqn="prod #0 2 1"/>'
    '<v:f eqn="sum 21600 0 @1"/><v:f eqn="sum 0 0 @2"/><v:f eqn="sum 21600 0 @3"/><v:f eqn="if @0 @3 0"/>'
    '<v:f eqn="if @0 21600 @1"/><v:f eqn="if @0 0 @2"/><v:f eqn="if @0 @4 21600"/></v:formulas>'
    '<v:path textpathok="t" o:connecttype="rect"/><v:textpath on="t" fitshape="t"/></v:shapetype>'
)
_CUT = (
    f'<v:rect style="position:absolute;margin-left:5mm;margin-top:{_FOLD - _PLATE:g}mm;width:200mm;'
    f'height:{2 * _PLATE}mm;mso-position-horizontal-relative:page;mso-position-vertical-relative:page"'
    ' filled="f" strokecolor="#999999" strokeweight="0.5pt"><v:stroke dashstyle="dash"/></v:rect>'
)


def name_card(text: str, *, plate: bool = False) -> str:
    """The paragraph of one page. The first page also defines the shape type.

    `plate`: to be cut out along a line, for a stand of 200 × 100 mm.
    """
    half = _PLATE if plate else _FOLD
    below = _name(text, top=_FOLD + (half - _HEIGHT) / 2, rotated=False)
    above = _name(text, top=_FOLD - (half + _HEIGHT) / 2, rotated=True)
    cut = f"<w:r><w:pict {_NAMESPACES}>{_CUT}</w:pict></w:r>" if plate else ""
    return (
        "<w:p><w:pPr><w:pageBreakBefore/></w:pPr><w:r><w:t>{{?首项}}</w:t></w:r>"
        f"<w:r><w:pict {_NAMESPACES}>{_TYPE}</w:pict></w:r><w:r><w:t>{{{{/首项}}}}</w:t></w:r>{cut}"
        f"<w:r><w:pict {_NAMESPACES}>{above}</w:pict></w:r>"
        f"<w:r><w:pict {_NAMESPACES}>{below}</w:pict></w:r></w:p>"
    )


def _name(text: str, *, top: float, rotated: bool) -> str:
    style = (
        f"position:absolute;margin-left:{(210 - _WIDTH) / 2:g}mm;margin-top:{top:g}mm;"
        f"width:{_WIDTH}mm;height:{_HEIGHT}mm;"
        f"{'rotation:180;' if rotated else ''}"
        "mso-position-horizontal-relative:page;mso-position-vertical-relative:page"
    )
    font = f"font-family:&quot;{TITLE.name}&quot;;font-size:1pt"
    return (
        f'<v:shape type="#_x0000_t136" style="{style}" fillcolor="black" stroked="f">'
        f'<v:textpath style="{font}" trim="t" string={quoteattr(text)}/></v:shape>'
    )


def in_font(document: str, font: str) -> str:
    """The XML of name cards with the office's font for titles."""
    return document.replace(f"&quot;{TITLE.name}&quot;", f"&quot;{html.escape(font)}&quot;")


def fit_word_art(style: str, text: str) -> str:
    """The CSS of a shape, shrunk about its middle to square signs: as high as the box, or as wide."""
    box = {name: float(length) * _MM[unit] for name, length, unit in _LENGTH.findall(style)}
    if not {"width", "height"} <= box.keys() or not text:
        return style
    sign = min(box["height"], box["width"] / width(text))
    fitted = {"width": sign * width(text), "height": sign}
    for side, size in (("margin-left", "width"), ("margin-top", "height")):
        fitted[side] = box.get(side, 0) + (box[size] - fitted[size]) / 2
    return _LENGTH.sub(lambda match: f"{match[1]}:{fitted[match[1]]:.1f}mm", style)
