"""Sets whole reports into a collection, in its styles.

docxcompose does not fit. It copies a file's own XML, with its fonts, hidden text, tracked deletions and embedded
objects, and it gives lists random IDs, so that the same reports would not give the same bytes.
"""

import re
from base64 import b64decode
from collections.abc import Mapping, Sequence
from itertools import accumulate
from xml.sax.saxutils import escape

from lxml import etree

from documents.blocks import Block, Gap, PictureBlock, Run, TableBlock, TableCell, TextBlock, plain_block
from documents.characters import REPORT_TO_COME, printable
from documents.layout.page import OFFICIAL, mm
from documents.layout.styles import STYLES
from documents.layout.word_file import SEPARATOR, column_widths, table_xml

GAP = "（编者注：此处的图表未能编入，请见原件。）"
_TYPES, _RELATIONS = "[Content_Types].xml", "word/_rels/document.xml.rels"
_SCHEMAS = "http://schemas.openxmlformats.org"
_NO_RELATIONS = f'<Relationships xmlns="{_SCHEMAS}/package/2006/relationships"/>'.encode()
_PLACE = re.compile(f"{REPORT_TO_COME}+")
_STYLE = re.compile(r'<w:style [^>]*w:styleId="([^"]*)"[^>]*>\s*<w:name w:val="([^"]*)"')
_MORE_THAN_A_PLACE = re.compile(r"<w:(?:sectPr|drawing|pict)|</w:p>|>\s*[^<\s]")
_LOOKS = {  # in the order of the schema
    "bold": "<w:b/>",
    "struck": "<w:strike/>",
    "superscript": '<w:vertAlign w:val="superscript"/>',
    "subscript": '<w:vertAlign w:val="subscript"/>',
}
_NEVER_BOLD = frozenset({"Title9704", "Subtitle", "Heading1", "Heading2"})  # their fonts set them off
_MERGES = {"restart": '<w:vMerge w:val="restart"/>', "continue": "<w:vMerge/>"}
_MANY_COLUMNS = 6  # from here on a table is set in smaller type
_HIGHEST_PICTURE = mm(180)
_SHARE_OF_A_CELL = 0.75  # for a picture, because its column may be narrowed
_AROUND_A_PICTURE = 120
_EMU_A_TWIP = 635
_FIRST_DRAWING = 500_000  # IDs that no template uses

Report = Sequence[tuple[Block, str]]  # each block with the ID of its style


class ReportSetter:
    """Writes reports as XML, and gathers their pictures for the file.

    `styles` is the XML of the template's styles. Word gives them other IDs when an office edits a template.
    """

    def __init__(self, styles: str) -> None:
        own = {name: style_id for style_id, name in _STYLE.findall(styles)}
        self._style_ids = {style.id: own.get(style.name, style.id) for style in STYLES}
        self._pictures: dict[str, int] = {}  # the number of each JPEG
        self._drawings = _FIRST_DRAWING

    def with_reports(self, document: str, reports: Sequence[Report]) -> str:
        """Return the XML of a collection with each report in its place."""
        written, done = [], 0
        for place in _PLACE.finditer(document):
            end = document.find("</w:p>", place.end()) + len("</w:p>")
            start = max(document.rfind(tag, done, place.start()) for tag in ("<w:p>", "<w:p "))
            if start < 0 or len(place[0]) > len(reports):
                continue
            holder = _PLACE.sub("", document[start:end])
            is_needed = _MORE_THAN_A_PLACE.search(holder.removesuffix("</w:p>"))
            written += [document[done:start], holder if is_needed else "", self._report(reports[len(place[0]) - 1])]
            done = end
        return "".join((*written, document[done:]))

    def with_pictures(self, parts: Mapping[str, bytes]) -> dict[str, bytes]:
        """Return the parts of the Word file, with the pictures of the reports that were set."""
        if not self._pictures:
            return dict(parts)
        types, relations = etree.fromstring(parts[_TYPES]), etree.fromstring(parts.get(_RELATIONS, _NO_RELATIONS))
        pictures = {}
        for jpeg, number in self._pictures.items():
            name = f"media/report{number}.jpeg"
            pictures[f"word/{name}"] = b64decode(jpeg)
            _append(types, "Override", PartName=f"/word/{name}", ContentType="image/jpeg")
            kind = f"{_SCHEMAS}/officeDocument/2006/relationships/image"
            _append(relations, "Relationship", Id=f"rIdReport{number}", Type=kind, Target=name)
        lists = {_TYPES: types, _RELATIONS: relations}
        written = {name: etree.tostring(root, encoding="UTF-8", xml_declaration=True) for name, root in lists.items()}
        return {**parts, **written, **pictures}

    def _report(self, report: Report) -> str:
        """The contents refer to a title on a new page, so a report without a title begins with an empty one."""
        match report:
            case [(TextBlock() as title, "Title9704"), *rest]:
                pass
            case _:
                title, rest = plain_block(""), list(report)
        written = [self._paragraph(title, "Title9704", "<w:pageBreakBefore/>")]
        written += (self._block(block, style, OFFICIAL.text_width) for block, style in rest)
        return "".join(written)

    def _block(self, block: Block, style: str, room: int) -> str:
        match block:
            case TextBlock():
                return self._paragraph(block, style)
            case PictureBlock():
                return self._picture(block, room)
            case TableBlock():
                return self._table(block)
            case Gap():
                return self._paragraph(plain_block(GAP), style)

    def _paragraph(self, block: TextBlock, style: str, layout: str = "") -> str:
        runs = "".join(_run(run, may_be_bold=style not in _NEVER_BOLD) for run in _unindented(block.runs))
        return f'<w:p><w:pPr><w:pStyle w:val="{self._style_ids[style]}"/>{layout}</w:pPr>{runs}</w:p>'

    def _table(self, table: TableBlock) -> str:
        least = sum(table.widths) / 100  # no column is without width
        widths = column_widths([max(width, least) for width in table.widths], OFFICIAL)
        size = "Small" if len(widths) >= _MANY_COLUMNS else ""
        rows = []
        for row in table.rows:
            starts = accumulate((cell.span for cell in row), initial=0)
            placed = zip(row, starts, strict=False)
            cells = "".join(self._cell(cell, sum(widths[at : at + cell.span]), size) for cell, at in placed)
            rows.append(f'<w:tr><w:trPr><w:trHeight w:val="{mm(9)}" w:hRule="atLeast"/></w:trPr>{cells}</w:tr>')
        return table_xml(widths, "".join(rows)) + SEPARATOR

    def _cell(self, cell: TableCell, width: int, size: str) -> str:
        content = []
        for block in cell.blocks or [plain_block("")]:
            is_centred = isinstance(block, TextBlock) and block.alignment == "center"
            style = ("Cell" if is_centred else "CellLeft") + size
            content.append(self._block(block, style, round(width * _SHARE_OF_A_CELL)))
        span = f'<w:gridSpan w:val="{cell.span}"/>' if cell.span > 1 else ""
        layout = f'<w:tcW w:w="{width}" w:type="dxa"/>{span}{_MERGES.get(cell.merge, "")}<w:vAlign w:val="center"/>'
        return f"<w:tc><w:tcPr>{layout}</w:tcPr>{''.join(content)}</w:tc>"

    def _picture(self, picture: PictureBlock, room: int) -> str:
        """Its line is given its height, because that is how `measuring` learns it."""
        scale = min(1, room / picture.width, _HIGHEST_PICTURE / picture.height)
        width, height = (max(round(side * scale), 1) for side in (picture.width, picture.height))
        number = self._pictures.setdefault(picture.jpeg, len(self._pictures) + 1)
        self._drawings += 1
        line = f'<w:spacing w:line="{height + _AROUND_A_PICTURE}" w:lineRule="atLeast"/>'
        drawing = _drawing(self._drawings, f"rIdReport{number}", width, height)
        return f'<w:p><w:pPr><w:pStyle w:val="{self._style_ids["Centered"]}"/>{line}</w:pPr><w:r>{drawing}</w:r></w:p>'


def _append(root: etree._Element, name: str, **attributes: str) -> None:
    etree.SubElement(root, etree.QName(etree.QName(root).namespace, name), attributes)


def _unindented(runs: Sequence[Run]) -> list[Run]:
    """Return the runs without the blanks with which people indent, because the style does that."""
    start = next((at for at, run in enumerate(runs) if run.text.strip()), len(runs))
    return [run._replace(text=run.text.lstrip()) if at == 0 else run for at, run in enumerate(runs[start:])]


def _run(run: Run, *, may_be_bold: bool) -> str:
    looks = "".join(xml for look, xml in _LOOKS.items() if look in run.looks and (may_be_bold or look != "bold"))
    text = escape(printable(run.text).replace("\t", "\u3000\u3000").replace("\n", " "))
    return f'<w:r><w:rPr><w:rFonts w:hint="eastAsia"/>{looks}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'


def _drawing(number: int, relation: str, width: int, height: int) -> str:
    size, drawing = f'cx="{width * _EMU_A_TWIP}" cy="{height * _EMU_A_TWIP}"', f"{_SCHEMAS}/drawingml/2006"
    return (
        f'<w:drawing><wp:inline xmlns:wp="{drawing}/wordprocessingDrawing" xmlns:a="{drawing}/main"'
        f' xmlns:pic="{drawing}/picture" xmlns:r="{_SCHEMAS}/officeDocument/2006/relationships"'
        ' distT="0" distB="0" distL="0" distR="0">'
        f'<wp:extent {size}/><wp:docPr id="{number}" name="图片"/>'
        f'<a:graphic><a:graphicData uri="{drawing}/picture"><pic:pic>'
        '<pic:nvPicPr><pic:cNvPr id="0" name="图片"/><pic:cNvPicPr/></pic:nvPicPr>'
        f'<pic:blipFill><a:blip r:embed="{relation}"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>'
        f'<pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext {size}/></a:xfrm>'
        '<a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr>'
        "</pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing>"
    )
