"""Several papers as one Word file, for printing in one go. Each keeps its page and is numbered from 1."""

import io
import re
import zipfile
from collections.abc import Sequence

from documents import zipping
from documents.layout.properties import CORE, core_properties
from documents.layout.word_file import parts_for_joining

_MAIN = "word/document.xml"
_TINY = '<w:spacing w:line="20" w:lineRule="exact"/>'
_EVEN_FOOTER = re.compile(r'<w:footerReference w:type="even"[^>]*>')
_SECTION = re.compile(r"<w:sectPr>.*?</w:sectPr>")
_BOOKMARK = re.compile("<w:bookmark(?:Start|End) [^>]*/>")
_SHAPE_TYPE = re.compile(r"<v:shapetype .*?</v:shapetype>")  # of name cards; a file defines it once
_NO_FOOTER = '<w:sectPr><w:footerReference w:type="default" r:id="rIdEven"/>'  # see `parts_for_joining`


def join_papers(papers: Sequence[tuple[bytes, int]], *, title: str, issuer: str) -> bytes:
    """`papers`: Word files from the standard templates, whose styles are alike, each with its number of copies."""
    sections = []
    for word, copies in papers:
        with zipfile.ZipFile(io.BytesIO(word)) as package:
            opening, _tag, rest = package.read(_MAIN).decode().partition("<w:body>")
            styles = {name: package.read(name).decode() for name in ("word/styles.xml", "word/fontTable.xml")}
        content, tag, page = rest.partition("</w:body>")[0].rpartition("<w:sectPr>")
        content = _SECTION.sub(lambda cover: _on_its_own(cover[0]), content)
        further = _BOOKMARK.sub("", content)  # a bookmark may stand only once, and every copy refers to the first
        sections += [(further if number else content, _on_its_own(tag + page)) for number in range(copies)]
    body = "".join(_ended(*section) for section in sections[:-1]) + "".join(sections[-1])
    if first := _SHAPE_TYPE.search(body):
        body = body[: first.end()] + _SHAPE_TYPE.sub("", body[first.end() :])
    parts = (
        parts_for_joining()
        | styles
        | {
            CORE: core_properties(title, issuer),
            _MAIN: f"{opening}<w:body>{body}</w:body></w:document>",
        }
    )
    return zipping.pack((name, text.encode()) for name, text in parts.items())


def _on_its_own(page: str) -> str:
    """A section would otherwise go on counting, and one without a footer would get that of the section before."""
    if "footerReference" not in page:
        return page.replace("<w:sectPr>", _NO_FOOTER)
    page = _EVEN_FOOTER.sub("", page)
    return page if "<w:pgNumType" in page else page.replace("<w:docGrid", '<w:pgNumType w:start="1"/><w:docGrid')


def _ended(content: str, page: str) -> str:
    """The last paragraph carries the section: one more could overflow a full page."""
    before, tag, last = content.rpartition("</w:pPr>")
    if not last.endswith("</w:p>") or last.count("</w:p>") > 1:
        return f"{content}<w:p><w:pPr>{_TINY}{page}</w:pPr></w:p>"
    return before + page + tag + last
