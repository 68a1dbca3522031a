"""Builds the Word file of a template from its wording (see markup.py)."""

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import accumulate
from xml.sax.saxutils import escape

from documents import zipping
from documents.layout.house_style import HouseStyle
from documents.layout.markup import Block, Cell, Paragraph, Row, Table, parse
from documents.layout.name_cards import name_card
from documents.layout.page import PAGES, Page, mm, section
from documents.layout.properties import CORE, core_properties
from documents.layout.styles import W_NS, font_table_xml, styles_xml, theme_xml

_XML = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
_R_NS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
_PACKAGE = "http://schemas.openxmlformats.org/package/2006"
_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml"
_SIDES = ("top", "left", "bottom", "right", "insideH", "insideV")


def build_word_file(text: str) -> bytes:
    """The .docx of one wording. The same wording gives the same bytes."""
    wording = parse(text)
    page = PAGES[wording.page]
    kept = _kept_with_next(wording.blocks, form=not page.grid)
    body = "".join(
        _block(block, page, keep=index in kept) + _separator(wording.blocks, index)
        for index, block in enumerate(wording.blocks)
    )
    has_cover = any(isinstance(block, Paragraph) and block.style == "Cover" for block in wording.blocks)
    last = section(page, first=1 if has_cover else 0)
    document = f'{_XML}<w:document xmlns:w="{W_NS}" xmlns:r="{_R_NS}"><w:body>{body}{last}</w:body></w:document>'
    parts = {**_FIXED, "word/document.xml": document}
    return zipping.pack((name, content.encode()) for name, content in parts.items())


# an invisible paragraph behind a table: Word joins adjacent tables, and requires a paragraph at the end
SEPARATOR = '<w:p><w:pPr><w:spacing w:line="20" w:lineRule="exact"/></w:pPr></w:p>'


def _separator(blocks: list[Block], index: int) -> str:
    """Behind a row that stays with what follows, the separator must not break the chain."""
    block = blocks[index]
    if not (isinstance(block, Table) and _needs_separator(blocks, index)):
        return ""
    return SEPARATOR.replace("<w:pPr>", "<w:pPr><w:keepNext/>") if block.rows[-1].keep else SEPARATOR


def _needs_separator(blocks: list[Block], index: int) -> bool:
    following = blocks[index + 1] if index + 1 < len(blocks) else None
    return isinstance(blocks[index], Table) and (not isinstance(following, Paragraph) or following.style == "Marker")


_MIN_LENGTH = 12  # of a sentence above a signature, in characters: 特此报告 alone is too short


def _kept_with_next(blocks: list[Block], *, form: bool) -> set[int]:
    """The blocks that must be on the same page as the next one: before a signature, and in a form all below its list.

    Repeated blocks are never kept: a chain as long as the list would not fit on a page.
    """
    kept: set[int] = set()
    repeated = _repeated(blocks)
    for at, block in enumerate(blocks):
        if isinstance(block, Paragraph) and block.style == "Signature9704":
            begin = max((n for n in range(at) if n in repeated), default=-1) + 1
            first = _first_kept(blocks, begin, at)
            kept.update(n for n in range(first, at) if not _is_marker(blocks[n]))
    if form and repeated:
        kept.update(range(max(repeated) + 1, len(blocks) - 1))
    return kept


def _first_kept(blocks: list[Block], begin: int, signature: int) -> int:
    """The first block that stays on the page of a signature: the last sentence that is always printed."""
    others: set[str] = set()
    for at in range(signature - 1, begin - 1, -1):
        block, conditions = blocks[at], _conditions(blocks, at)
        if not isinstance(block, Paragraph) or block.style != "Body":
            continue
        if len(block.text) < _MIN_LENGTH and not block.text.endswith("}}"):  # a statement is longer than its name
            continue
        if not conditions or conditions[0] in others:
            return at
        others.add(conditions[0].translate(_OPPOSITE))
    return begin


_OPPOSITE = str.maketrans("?^", "^?")


def _conditions(blocks: list[Block], at: int) -> list[str]:
    """The conditions around a block, the outermost first: `?当场宣布`."""
    conditions: list[str] = []
    for block in blocks[:at]:
        if _is_marker(block) and isinstance(block, Paragraph):
            if block.text.startswith("{{/"):
                conditions.pop()
            else:
                conditions.append(block.text[2:-2])
    return conditions


def _is_marker(block: Block) -> bool:
    return isinstance(block, Paragraph) and block.style == "Marker"


def _repeated(blocks: list[Block]) -> set[int]:
    """The blocks that are repeated for each item of a list."""
    repeated: set[int] = set()
    lists: set[str] = set()
    for at, block in enumerate(blocks):
        if isinstance(block, Table):
            if lists or any("{{#" in line for row in block.rows for cell in row.cells for line in cell.lines):
                repeated.add(at)
        elif block.style == "Marker":
            name = block.text[3:-2]
            lists = lists | {name} if block.text.startswith("{{#") else lists - {name}
        elif lists:
            repeated.add(at)
    return repeated


def _block(block: Block, page: Page, *, keep: bool) -> str:
    return _table(block, page, keep=keep) if isinstance(block, Table) else _paragraph(block, page, keep=keep)


def _paragraph(paragraph: Paragraph, page: Page, *, keep: bool) -> str:
    if paragraph.style in {"NameCard", "NamePlate"}:
        return name_card(paragraph.text, plate=paragraph.style == "NamePlate")
    if paragraph.style == "Break":
        return '<w:p><w:r><w:br w:type="page"/></w:r></w:p>'
    if paragraph.style == "Cover":  # ends here, and bears no page number
        return f"<w:p><w:pPr>{section(replace(page, footers=()))}</w:pPr></w:p>"
    new_page = "<w:pageBreakBefore/>" if paragraph.style == "AttachmentMark" else ""
    space = "" if page.grid or paragraph.style not in _TITLE_STYLES else _SPACE_BELOW
    return _p(paragraph.style, paragraph.text, ("<w:keepNext/>" if keep or paragraph.keep else "") + new_page + space)


_TITLE_STYLES = {"Title9704", "Subtitle", "FormTitle"}
_SPACE_BELOW = '<w:spacing w:after="120" w:line="579" w:lineRule="exact"/>'  # between a form's title and its table


# without it Word sets quotation marks, dashes, √ and □ in the Latin font
HINT = '<w:rPr><w:rFonts w:hint="eastAsia"/></w:rPr>'


def _p(style: str, text: str, layout: str = "") -> str:
    label, colon, rest = text.partition("：") if style == "Attendance" else ("", "", text)
    runs = ((label + colon, HINT.replace("<w:rPr>", '<w:rPr><w:rStyle w:val="Label"/>')), (rest, HINT))
    run = "".join(f'<w:r>{look}<w:t xml:space="preserve">{escape(part)}</w:t></w:r>' for part, look in runs if part)
    return f'<w:p><w:pPr><w:pStyle w:val="{style}"/>{layout}</w:pPr>{run}</w:p>'


def _table(table: Table, page: Page, *, keep: bool) -> str:
    widths = column_widths(table.widths, page)
    rows = "".join(_row(row, widths, table.size, keep=keep or row.keep) for row in table.rows)
    return table_xml(widths, rows, ruled=table.ruled)


def column_widths(shares: Sequence[float], page: Page) -> list[int]:
    """Share the text width out among the columns of a table."""
    edges = [round(page.text_width * part / sum(shares)) for part in accumulate(shares)]
    return [right - left for left, right in zip([0, *edges], edges, strict=False)]


def table_xml(widths: Sequence[int], rows: str, *, ruled: bool = True) -> str:
    """Return a table in the house style around the XML of its rows."""
    grid = "".join(f'<w:gridCol w:w="{width}"/>' for width in widths)
    rules = "".join(f'<w:{side} w:val="single" w:sz="4" w:space="0" w:color="auto"/>' for side in _SIDES)
    borders = f"<w:tblBorders>{rules}</w:tblBorders>" if ruled else ""
    return (
        f'<w:tbl><w:tblPr><w:tblW w:w="{sum(widths)}" w:type="dxa"/><w:jc w:val="center"/>'
        f'{borders}<w:tblLayout w:type="fixed"/>'
        '<w:tblCellMar><w:left w:w="57" w:type="dxa"/><w:right w:w="57" w:type="dxa"/></w:tblCellMar></w:tblPr>'
        f"<w:tblGrid>{grid}</w:tblGrid>{rows}</w:tbl>"
    )


def _row(row: Row, widths: list[int], size: str, *, keep: bool) -> str:
    cells, at = [], 0
    for cell in row.cells:
        cells.append(_cell(cell, sum(widths[at : at + cell.span]), size, keep=keep))
        at += cell.span
    height = mm(row.height or 9)
    head = "<w:tblHeader/>" if row.head else ""
    return (
        f'<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="{height}" w:hRule="atLeast"/>{head}</w:trPr>'
        + "".join(cells)
        + "</w:tr>"
    )


def _cell(cell: Cell, width: int, size: str, *, keep: bool) -> str:
    span = f'<w:gridSpan w:val="{cell.span}"/>' if cell.span > 1 else ""
    lines = "".join(_p(cell.style + size.capitalize(), line, "<w:keepNext/>" if keep else "") for line in cell.lines)
    return f'<w:tc><w:tcPr><w:tcW w:w="{width}" w:type="dxa"/>{span}<w:vAlign w:val="center"/></w:tcPr>{lines}</w:tc>'


def _footer(side: str) -> str:
    """“— 1 —”, one character in from the outer edge (GB/T 9704-2012, 7.5)."""
    layout = f'<w:ind w:{side}Chars="100" w:{side}="280" w:firstLineChars="0" w:firstLine="0"/><w:jc w:val="{side}"/>'
    return _footer_part(layout, _text("— ") + field("PAGE") + _text(" —"))


def _form_footer() -> str:
    """“第1页 共2页”: the sheets of a form get lost one by one."""
    number = _text("第") + field("PAGE") + _text("页　共") + field("NUMPAGES") + _text("页")
    return _footer_part('<w:jc w:val="center"/>', number)


def _footer_part(layout: str, content: str) -> str:
    properties = f'<w:pPr><w:pStyle w:val="PageNumber"/>{layout}</w:pPr>'
    return f'{_XML}<w:ftr xmlns:w="{W_NS}"><w:p>{properties}{content}</w:p></w:ftr>'


def _text(text: str) -> str:
    return f'<w:r>{HINT}<w:t xml:space="preserve">{text}</w:t></w:r>'


def field(code: str, shown: int = 1) -> str:
    """Return the runs of a field. `shown`: its value until a word processor works it out."""
    return (
        '<w:r><w:fldChar w:fldCharType="begin"/></w:r>'
        f'<w:r><w:instrText xml:space="preserve"> {code} </w:instrText></w:r>'
        f'<w:r><w:fldChar w:fldCharType="separate"/></w:r><w:r><w:t>{shown}</w:t></w:r>'
        '<w:r><w:fldChar w:fldCharType="end"/></w:r>'
    )


def _content_types() -> str:
    kinds = {
        **{f"/word/{name}.xml": f"{_TYPE}.{name}+xml" for name in ("styles", "settings", "fontTable")},
        **{f"/word/footer{number}.xml": f"{_TYPE}.footer+xml" for number in (1, 2, 3)},
        "/docProps/core.xml": "application/vnd.openxmlformats-package.core-properties+xml",
        "/word/document.xml": f"{_TYPE}.document.main+xml",
        "/word/theme/theme1.xml": "application/vnd.openxmlformats-officedocument.theme+xml",
    }
    overrides = "".join(f'<Override PartName="{name}" ContentType="{kind}"/>' for name, kind in kinds.items())
    return (
        f'{_XML}<Types xmlns="{_PACKAGE}/content-types"><Default Extension="rels"'
        ' ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        f'<Default Extension="xml" ContentType="application/xml"/>{overrides}</Types>'
    )


def _relations(targets: dict[str, tuple[str, str]]) -> str:
    listed = "".join(
        f'<Relationship Id="{name}" Type="{_R_NS}/{kind}" Target="{target}"/>'
        for name, (kind, target) in targets.items()
    )
    return f'{_XML}<Relationships xmlns="{_PACKAGE}/relationships">{listed}</Relationships>'


_SETTINGS = (
    f'{_XML}<w:settings xmlns:w="{W_NS}"><w:zoom w:percent="100"/><w:bordersDoNotSurroundHeader/>'
    '<w:bordersDoNotSurroundFooter/><w:defaultTabStop w:val="420"/><w:evenAndOddHeaders/>'
    '<w:drawingGridVerticalSpacing w:val="579"/><w:characterSpacingControl w:val="compressPunctuation"/>'
    "<w:compat><w:spaceForUL/><w:balanceSingleByteDoubleByteWidth/><w:doNotLeaveBackslashAlone/><w:ulTrailSpace/>"
    "<w:doNotExpandShiftReturn/><w:adjustLineHeightInTable/><w:useFELayout/>"
    '<w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/>'
    '</w:compat><w:themeFontLang w:val="en-US" w:eastAsia="zh-CN"/></w:settings>'
)
_FIXED = {
    "[Content_Types].xml": _content_types(),
    "_rels/.rels": _relations({"rId1": ("officeDocument", "word/document.xml")}).replace(
        "</Relationships>",
        f'<Relationship Id="rId2" Type="{_PACKAGE}/relationships/metadata/core-properties"'
        ' Target="docProps/core.xml"/></Relationships>',
    ),
    CORE: core_properties("", ""),
    "word/_rels/document.xml.rels": _relations(
        {
            "rIdStyles": ("styles", "styles.xml"),
            "rIdSettings": ("settings", "settings.xml"),
            "rIdFonts": ("fontTable", "fontTable.xml"),
            "rIdTheme": ("theme", "theme/theme1.xml"),
            "rIdOdd": ("footer", "footer1.xml"),
            "rIdEven": ("footer", "footer2.xml"),
            "rIdForm": ("footer", "footer3.xml"),
        }
    ),
    "word/styles.xml": styles_xml(),
    "word/settings.xml": _SETTINGS,
    "word/fontTable.xml": font_table_xml(),
    "word/theme/theme1.xml": theme_xml(),
    "word/footer1.xml": _footer("right"),
    "word/footer2.xml": _footer("left"),
    "word/footer3.xml": _form_footer(),
}


@lru_cache(maxsize=64)
def styled_parts(house: HouseStyle) -> dict[str, bytes]:
    """The parts of a standard template that a house style replaces, by their names."""
    texts = {"word/styles.xml": styles_xml(house), "word/fontTable.xml": font_table_xml(house)}
    return {name: text.encode() for name, text in texts.items()}


def restyled(word: bytes, house: HouseStyle) -> bytes:
    """A file of `build_word_file` in a house style."""
    parts = zipping.unpack(word) | styled_parts(house)
    return zipping.pack(parts.items())


def parts_for_joining() -> dict[str, str]:
    """The constant parts of a file of several papers, which is printed on one side.

    Left and right pages are alike, or Word would add empty ones; so the footer of even pages is free to be the empty
    one. Forms do not say “共2页”, which would count the whole file.
    """
    return _FIXED | {
        "word/settings.xml": _SETTINGS.replace("<w:evenAndOddHeaders/>", ""),
        "word/footer2.xml": _footer_part("", ""),
        "word/footer3.xml": _footer_part('<w:jc w:val="center"/>', _text("第") + field("PAGE") + _text("页")),
    }
