"""Reads the two formats that Word saves as one XML file: that of Word 2003, and a .docx written out flat."""

import base64
import io
import re
import zipfile
from collections.abc import Callable
from xml.etree.ElementTree import Element, SubElement, tostring

from documents.decoding import decode
from documents.sandbox import FileError
from documents.sandbox.content import Content
from documents.sandbox.package import Package
from documents.sandbox.styles import Styles
from documents.sandbox.text import TextExtractor
from documents.sandbox.word_file import read_word_file
from documents.sandbox.xml import parse

TRACKED = {"Word.Insertion": "w.ins", "Word.Deletion": "w.del"}
APART = {"w.footnote": "footnotes", "w.endnote": "endnotes", "w.hdr": "headers", "w.ftr": "headers"}


def read_word_xml(data: bytes, read_inserted: Callable[[bytes], Content] | None = None) -> Content:
    """Raises FileError."""
    text = decode(data)  # the XML parser knows no GB2312
    if text is None:
        raise FileError("reading.damaged")
    root = parse(re.sub(r"^\s*<\?xml\s[^>]*>", "", text).encode())
    if root.tag == "pkg.package":
        return read_word_file(_packed(root), read_inserted)
    if root.tag != "w.wordDocument":
        raise FileError("reading.wrong_kind", kind="Excel" if root.tag.endswith("Workbook") else "XML")
    if root.get("w.macrosPresent") == "yes":
        raise FileError("reading.macros")
    return _read_2003(root)


def _read_2003(root: Element) -> Content:
    for annotation in list(root.iter("aml.annotation")):
        if tag := TRACKED.get(annotation.get("w.type", "")):
            annotation.tag = tag
            annotation[:] = annotation.findall("aml.content/*")
    for words in root.iter("w.t"):
        words.set("xml.space", "preserve")  # said once, at the root
    styles = Styles(root.find("w.styles"))
    body = TextExtractor(styles)
    for child in root.findall("w.body"):
        body.read(child)
    for element in root.iterfind("w.body//*"):
        if kind := APART.get(element.tag):
            apart = TextExtractor(styles)
            apart.read(element)
            body.add_special(kind, apart.paragraphs)
            if kind != "headers":
                body.paragraphs += apart.paragraphs
    return Content(body.paragraphs, body.rows, body.special_text)


def _packed(root: Element) -> Package:
    types, parts = Element("Types"), dict[str, bytes]()
    for part in root:
        name = part.get("pkg.name", "")
        SubElement(types, "Override", PartName=name, ContentType=part.get("pkg.contentType", ""))
        xml = part.find("pkg.xmlData/*")
        try:
            data = base64.b64decode(part.findtext("pkg.binaryData", "")) if xml is None else tostring(xml, "utf-8")
        except ValueError as error:
            raise FileError("reading.damaged") from error
        parts[name.lstrip("/")[:200] or "unnamed"] = data
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, data in (parts | {"[Content_Types].xml": tostring(types, "utf-8")}).items():
            archive.writestr(name, data)
    return Package(packed.getvalue())
