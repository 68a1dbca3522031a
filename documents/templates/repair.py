"""Makes a filled part valid: what a list repeats needs ids of its own, and what a condition empties needs content."""

from collections.abc import Iterator
from itertools import count

from lxml import etree

from documents.templates.placeholders import W, parent_of
from documents.templates.upload import parse_xml

_DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
_W14 = "{http://schemas.microsoft.com/office/word/2010/wordml}"
_VML = "{urn:schemas-microsoft-com:vml}"
_SPID = "{urn:schemas-microsoft-com:office:office}spid"
_DRAWING = "{http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing}docPr"
_END_WITH_PARAGRAPH = [f"{W}{name}" for name in ("tc", "txbxContent", "hdr", "ftr", "footnote", "endnote", "body")]
_FIRST_FREE_ID = 1_000_000
_IDS_OF_A_PART = 1_000_000


def repaired(xml: str, part_number: int = 0) -> str:
    """The same text if nothing is wrong with it. `part_number` keeps the new ids of one file's parts apart."""
    root = parse_xml(xml.encode())
    before = etree.tostring(root, encoding="unicode")
    _remove_empty_tables(root)
    _close_containers(root)
    _renumber(root, count(_FIRST_FREE_ID + part_number * _IDS_OF_A_PART))
    _remove_repeated_marks(root)
    after = etree.tostring(root, encoding="unicode")
    return xml if after == before else _DECLARATION + after


def _remove_empty_tables(root: etree._Element) -> None:
    for tag, needed in ((f"{W}tr", f"{W}tc"), (f"{W}tbl", f"{W}tr")):
        for element in list(root.iter(tag)):
            if next(element.iter(needed), None) is None:
                parent_of(element).remove(element)


def _close_containers(root: etree._Element) -> None:
    for container in list(root.iter(*_END_WITH_PARAGRAPH)):
        blocks = list(_blocks(container))
        if blocks and (blocks[-1].tag == f"{W}p" or container.tag == f"{W}body"):
            continue
        page = container.find(f"{W}sectPr")
        container.insert(len(container) if page is None else container.index(page), etree.Element(f"{W}p"))


def _blocks(container: etree._Element) -> Iterator[etree._Element]:
    for child in container:
        if child.tag in (f"{W}p", f"{W}tbl"):
            yield child
        elif child.tag in (f"{W}sdt", f"{W}sdtContent", f"{W}customXml"):
            yield from _blocks(child)


def _repeated(elements: Iterator[etree._Element], attribute: str) -> list[etree._Element]:
    """Those whose attribute has the value of an earlier one."""
    first: dict[str, etree._Element] = {}
    valued = ((element, element.get(attribute)) for element in elements)
    return [element for element, value in valued if value and first.setdefault(value, element) is not element]


def _renumber(root: etree._Element, numbers: Iterator[int]) -> None:
    """Drawings, content controls, old-style shapes and paragraphs."""
    for tag, attribute in ((_DRAWING, "id"), (f"{W}id", f"{W}val")):
        taken = {element.get(attribute) for element in root.iter(tag)}
        for element in _repeated(root.iter(tag), attribute):
            element.set(attribute, next(number for number in map(str, numbers) if number not in taken))
    for attribute in ("id", _SPID):
        for shape in _repeated(root.iter(f"{_VML}*"), attribute):
            if shape.tag == f"{_VML}shapetype":  # shapes refer to the first
                parent_of(shape).remove(shape)
            else:
                shape.set(attribute, f"_x0000_s{next(numbers)}")
    for element in _repeated(root.iter(f"{W}p", f"{W}tr"), f"{_W14}paraId"):
        del element.attrib[f"{_W14}paraId"]


def _remove_repeated_marks(root: etree._Element) -> None:
    """A bookmark or a note exists once, and a range has both its ends."""
    for name in ("bookmarkStart", "bookmarkEnd", "permStart", "permEnd", "footnoteReference", "endnoteReference"):
        for mark in _repeated(root.iter(f"{W}{name}"), f"{W}id"):
            parent_of(mark).remove(mark)
    for kind in ("bookmark", "perm"):
        starts, ends = ({mark.get(f"{W}id"): mark for mark in root.iter(f"{W}{kind}{end}")} for end in ("Start", "End"))
        for number in starts.keys() ^ ends.keys():
            mark = starts[number] if number in starts else ends[number]
            parent_of(mark).remove(mark)
