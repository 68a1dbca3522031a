"""A line at the top of a finished Word file, which works in the standard templates and in an office's own."""

from xml.sax.saxutils import escape

from documents import zipping

_MAIN, _BODY = "word/document.xml", b"<w:body>"
_LAYOUT = '<w:snapToGrid w:val="0"/><w:spacing w:line="280" w:lineRule="exact"/><w:ind w:firstLine="0"/>'
_TYPE = '<w:rPr><w:b/><w:sz w:val="24"/></w:rPr>'


def with_mark(word: bytes, mark: str) -> bytes:
    """Return a Word file that the product made, with the mark at the top right of its first page."""
    parts = zipping.unpack(word)
    line = f'<w:p><w:pPr>{_LAYOUT}<w:jc w:val="right"/></w:pPr><w:r>{_TYPE}<w:t>{escape(mark)}</w:t></w:r></w:p>'
    parts[_MAIN] = parts[_MAIN].replace(_BODY, _BODY + line.encode(), 1)
    return zipping.pack(parts.items())
