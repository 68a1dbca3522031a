"""Finds the placeholders in a part of a Word file, also where Word has split them over several runs."""

import re
from dataclasses import dataclass

from lxml import etree

from documents.templates.errors import ErrorKind, Location, TemplateError

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
SPACE = "{http://www.w3.org/XML/1998/namespace}space"
# Chinese input methods type the full-width forms
_PLACEHOLDER = re.compile(r"(?:\{\{|｛｛)\s*([#?^|/＃？＾｜／]?)\s*([^{}｛｝]*?)\s*(?:\}\}|｝｝)")
_BRACES = re.compile(r"\{\{|\}\}|｛｛|｝｝")
_TO_HALF_WIDTH = str.maketrans("＃？＾｜／", "#?^|/")
_EXCERPT_LENGTH = 20
TEXTPATH = "{urn:schemas-microsoft-com:vml}textpath"
_ALTERNATIVES = "{http://schemas.openxmlformats.org/markup-compatibility/2006}AlternateContent"
SHAPES = (f"{W}drawing", f"{W}pict", f"{W}object", _ALTERNATIVES)
ATTRIBUTE_SLOT = "@@mark%d@@"
FIT_SLOT = "@@fit%d@@"


@dataclass(slots=True, eq=False)
class Placeholder:
    """`kind`: "" value, # loop, ? if, ^ unless, | column loop, / end.

    `node`: the processing instruction that replaces it in the tree, inside a `w:t`; for word art the element itself.
    """

    kind: str
    name: str
    paragraph: etree._Element
    node: etree._Element
    location: Location

    def __str__(self) -> str:
        return "{{" + self.kind + self.name + "}}"


def parent_of(element: etree._Element) -> etree._Element:
    """The parent of an element that is not the root."""
    parent = element.getparent()
    if parent is None:
        message = "the root element has no parent"
        raise ValueError(message)
    return parent


def instruction(kind: str, number: int) -> etree._Element:
    return etree.ProcessingInstruction(kind, str(number))


def instruction_type(element: etree._Element) -> str:
    """The target of a processing instruction; empty for any other node."""
    return str(element.target) if isinstance(element, etree._ProcessingInstruction) else ""  # noqa: SLF001 - lxml's only name for it


def text_of(text: etree._Element) -> str:
    """The text of a w:t without the processing instructions in it."""
    return (text.text or "") + "".join(node.tail or "" for node in text)


def remove_node(node: etree._Element) -> None:
    """Remove a processing instruction, but not the text behind it."""
    parent, before = node.getparent(), node.getprevious()
    if parent is None:
        return
    if before is None:
        parent.text = (parent.text or "") + (node.tail or "")
    else:
        before.tail = (before.tail or "") + (node.tail or "")
    node.tail = None
    parent.remove(node)


def text_nodes(paragraph: etree._Element) -> list[etree._Element]:
    """The w:t of a paragraph, without those in its text boxes."""
    return [text for text in paragraph.iter(f"{W}t") if next(text.iterancestors(f"{W}p"), None) is paragraph]


def set_font_hints(root: etree._Element) -> None:
    """Have every run set its quotation marks, dashes, √ and □ in the Chinese font; Word takes the Latin one else."""
    for run in root.iter(f"{W}r"):
        if run.find(f"{W}t") is None:
            continue
        style = run.find(f"{W}rPr")
        if style is None:
            style = etree.Element(f"{W}rPr")
            run.insert(0, style)
        fonts = style.find(f"{W}rFonts")
        if fonts is None:
            fonts = etree.Element(f"{W}rFonts")
            style.insert(1 if style.find(f"{W}rStyle") is not None else 0, fonts)
        if fonts.get(f"{W}hint") is None:
            fonts.set(f"{W}hint", "eastAsia")


def _merge_runs(paragraph: etree._Element) -> str:
    """Move every placeholder completely into the run in which it begins; returns the text of the paragraph."""
    nodes = text_nodes(paragraph)
    text = "".join(node.text or "" for node in nodes)
    if len(nodes) < 2 or not _PLACEHOLDER.search(text):  # noqa: PLR2004 - one run cannot split a placeholder
        return text
    owners = [index for index, node in enumerate(nodes) for _ in node.text or ""]
    for match in _PLACEHOLDER.finditer(text):
        owners[match.start() : match.end()] = [owners[match.start()]] * (match.end() - match.start())
    for index, node in enumerate(nodes):
        node.text = "".join(char for char, owner in zip(text, owners, strict=True) if owner == index)
        node.set(SPACE, "preserve")
    return text


def find_placeholders(root: etree._Element, part: str, errors: list[TemplateError]) -> list[Placeholder]:
    """Replace all placeholders by processing instructions; returns them in reading order. Adds unpaired braces to
    `errors`.
    """
    placeholders: list[Placeholder] = []
    for paragraph in root.iter(f"{W}p"):
        _replace_in_word_art(paragraph, part, placeholders, errors)
        text = _merge_runs(paragraph)
        if not _BRACES.search(text):
            continue
        location = location_of(paragraph, part)
        rest = _PLACEHOLDER.sub(lambda match: " " * len(match.group()), text)
        if braces := _BRACES.search(rest):
            excerpt = text[braces.start() : braces.start() + _EXCERPT_LENGTH]
            errors.append(TemplateError(ErrorKind.UNFINISHED, excerpt, location))
        for node in text_nodes(paragraph):
            _replace_in_text(node, paragraph, location, placeholders)
    return placeholders


def _replace_in_text(
    text: etree._Element, paragraph: etree._Element, location: Location, placeholders: list[Placeholder]
) -> None:
    content = text.text or ""
    matches = list(_PLACEHOLDER.finditer(content))
    if not matches:
        return
    text.set(SPACE, "preserve")
    text.text = content[: matches[0].start()]
    ends = [match.start() for match in matches[1:]] + [len(content)]
    for match, end in zip(matches, ends, strict=True):
        node = instruction("v", len(placeholders))
        node.tail = content[match.end() : end]
        text.append(node)
        placeholders.append(Placeholder(match[1].translate(_TO_HALF_WIDTH), match[2], paragraph, node, location))


def _replace_in_word_art(
    paragraph: etree._Element, part: str, placeholders: list[Placeholder], errors: list[TemplateError]
) -> None:
    """The text of word art is an attribute, in which only values are possible."""
    for art in paragraph.iter(TEXTPATH):
        text, location = art.get("string", ""), location_of(paragraph, part)
        matches = list(_PLACEHOLDER.finditer(text))
        if _BRACES.search(_PLACEHOLDER.sub("", text)) or any(match[1] for match in matches):
            errors.append(TemplateError(ErrorKind.UNFINISHED, text[:_EXCERPT_LENGTH], location))
            continue
        for match in matches:
            text = text.replace(match.group(), ATTRIBUTE_SLOT % len(placeholders), 1)
            placeholders.append(Placeholder("", match[2], paragraph, art, location))
        art.set("string", text)


def location_of(paragraph: etree._Element, part: str) -> Location:
    """Where a reader finds a paragraph: its number in the body, or table, row and cell."""
    cell = next(paragraph.iterancestors(f"{W}tc"), None)
    root = paragraph.getroottree().getroot()
    if cell is None:
        outside = [p for p in root.iter(f"{W}p") if next(p.iterancestors(f"{W}tbl"), None) is None]
        return Location(part=part, paragraph=outside.index(paragraph) + 1 if paragraph in outside else 0)
    row = next(cell.iterancestors(f"{W}tr"))
    table = next(row.iterancestors(f"{W}tbl"))
    return Location(
        part=part,
        table=list(root.iter(f"{W}tbl")).index(table) + 1,
        row=list(table.iter(f"{W}tr")).index(row) + 1,
        cell=list(row.iter(f"{W}tc")).index(cell) + 1,
    )
