"""The properties of a file (docProps/core.xml): PDF files and archives take the title over from them."""

import html
import re
from xml.sax.saxutils import escape

from documents.characters import one_line

CORE = "docProps/core.xml"
_DAY = "2000-01-01T00:00:00Z"  # always the same, so that the same facts give the same bytes
_TITLE = re.compile(r'<w:pStyle w:val="(?:Title9704|FormTitle)"/>.*?</w:p>', re.DOTALL)
_WORDS = re.compile(r"<w:t(?: [^>]*)?>([^<]*)</w:t>")


def title_in(document: str) -> str:
    """The title in the XML of a paper; "" for one without."""
    title = _TITLE.search(document)
    return html.unescape("".join(_WORDS.findall(title[0]))) if title else ""


def core_properties(title: str, issuer: str) -> str:
    """The title of a paper and the body that issued it; no person."""
    times = "".join(
        f'<dcterms:{kind} xsi:type="dcterms:W3CDTF">{_DAY}</dcterms:{kind}>' for kind in ("created", "modified")
    )
    return (
        '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
        '<cp:coreProperties xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties"'
        ' xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:dcterms="http://purl.org/dc/terms/"'
        ' xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">'
        f"<dc:title>{escape(one_line(title))}</dc:title><dc:creator>{escape(one_line(issuer))}</dc:creator>"
        f"{times}</cp:coreProperties>"
    )
