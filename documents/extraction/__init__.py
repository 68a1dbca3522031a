"""Extracts the text, paragraphs and word count (字数) of an uploaded file. Start with `extract_text`.

It reads .docx, .doc, .odt, .wps, RTF, Word XML, web pages and plain text. The files are parsed in a separate process
(`documents.sandbox`).
"""

from documents.extraction.reader import ExtractedText, Note, extract_blocks, extract_text
from documents.extraction.unpacking import unpack

__all__ = ["ExtractedText", "Note", "extract_blocks", "extract_text", "unpack"]
