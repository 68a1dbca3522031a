"""Sections of a template: parts that repeat for each item of a list, or are printed under a condition.

Processing instructions mark them in the tree: `<?o n?>` … `<?c n?>` enclose the section that placeholder n begins,
`<?v n?>` is a value. The instructions of the uploaded file were removed when it was parsed.
"""

from copy import deepcopy

from lxml import etree

from documents.templates.errors import ErrorKind, TemplateError
from documents.templates.placeholders import (
    SHAPES,
    SPACE,
    TEXTPATH,
    Placeholder,
    W,
    instruction,
    parent_of,
    remove_node,
    text_nodes,
    text_of,
)

EMPTY_PARAGRAPH = "<w:p/>"


def match_sections(placeholders: list[Placeholder], errors: list[TemplateError]) -> dict[int, int]:
    """Number of each placeholder that begins a section → number of the one that ends it."""
    sections: dict[int, int] = {}
    unclosed: list[int] = []
    for number, placeholder in enumerate(placeholders):
        if placeholder.kind == "/":
            if unclosed and placeholders[unclosed[-1]].name == placeholder.name:
                sections[unclosed.pop()] = number
            else:
                errors.append(TemplateError(ErrorKind.NEVER_OPENED, str(placeholder), placeholder.location))
        elif placeholder.kind:
            unclosed.append(number)
    errors += [
        TemplateError(ErrorKind.NEVER_CLOSED, str(placeholders[number]), placeholders[number].location)
        for number in unclosed
    ]
    return sections


def enclose(number: int, begin: Placeholder, end: Placeholder) -> TemplateError | None:
    """Put the instructions of one section into the tree; returns an error when begin and end do not match."""
    opening, closing = instruction("o", number), instruction("c", number)
    if begin.kind == "|":
        is_enclosed = _enclose_cell(begin, end, opening, closing)
        return None if is_enclosed else TemplateError(ErrorKind.COLUMNS, str(begin), begin.location)
    is_enclosed = (
        _enclose_runs(begin, end, opening, closing)
        or _enclose_paragraphs(begin, end, opening, closing)
        or _enclose_rows(begin, end, opening, closing)
    )
    return None if is_enclosed else TemplateError(ErrorKind.CROSSED, str(begin), begin.location)


def _enclose_cell(begin: Placeholder, end: Placeholder, opening: etree._Element, closing: etree._Element) -> bool:
    cell = next(begin.paragraph.iterancestors(f"{W}tc"), None)
    if cell is None or next(end.paragraph.iterancestors(f"{W}tc"), None) is not cell:
        return False
    remove_node(begin.node)
    remove_node(end.node)
    cell.addprevious(opening)
    cell.addnext(closing)
    return True


def _enclose_runs(begin: Placeholder, end: Placeholder, opening: etree._Element, closing: etree._Element) -> bool:
    """Both placeholders are in one paragraph."""
    if begin.paragraph is not end.paragraph:
        return False
    runs = [parent_of(parent_of(placeholder.node)) for placeholder in (begin, end)]
    if parent_of(runs[0]) is not parent_of(runs[1]):
        return False
    _split_run(begin.node, opening)
    _split_run(end.node, closing)
    return True


def _split_run(node: etree._Element, replacement: etree._Element) -> None:
    """End the run before `node`, add `replacement` behind it, and move the rest into a new run of the same style."""
    text = parent_of(node)
    run = parent_of(text)
    rest = etree.Element(run.tag)
    style = run.find(f"{W}rPr")
    if style is not None:
        rest.append(deepcopy(style))
    tail = etree.SubElement(rest, text.tag, {SPACE: "preserve"})
    tail.text = node.tail
    for sibling in list(node.itersiblings()):
        tail.append(sibling)
    for sibling in list(text.itersiblings()):
        rest.append(sibling)
    node.tail = None
    text.remove(node)
    run.addnext(replacement)
    replacement.addnext(rest)


def _enclose_paragraphs(begin: Placeholder, end: Placeholder, opening: etree._Element, closing: etree._Element) -> bool:
    """Each placeholder is alone in its paragraph, both in the body or in the same cell."""
    if begin.paragraph.getparent() is not end.paragraph.getparent() or not (is_alone(begin) and is_alone(end)):
        return False
    begin.paragraph.addprevious(opening)
    end.paragraph.addnext(closing)
    _keep_breaks_and_shapes(begin, opening, opens=True)
    _keep_breaks_and_shapes(end, closing, opens=False)
    for placeholder in (begin, end):
        parent_of(placeholder.paragraph).remove(placeholder.paragraph)
    return True


def _keep_breaks_and_shapes(tag: Placeholder, border: etree._Element, *, opens: bool) -> None:
    """Move what else stands on the line of a tag into paragraphs before and behind the section's border.

    A break keeps its side of the tag. A shape is anchored on that line by chance, so it goes outside, where it is
    printed once and always. One with placeholders is read after the tag, and goes behind it.
    """
    before: list[etree._Element] = []
    behind: list[etree._Element] = []
    has_passed = False
    for element in tag.paragraph.iter():
        has_passed = has_passed or element is tag.node
        if _is_own(element, tag.paragraph, (f"{W}br",)):
            (behind if has_passed else before).append(element)
        elif _is_own(element, tag.paragraph, SHAPES):
            (behind if not opens or _has_placeholders(element) else before).append(element)
    style = tag.paragraph.find(f"{W}pPr")
    page = None if style is None else style.find(f"{W}pageBreakBefore")
    begins_page = page is not None and page.get(f"{W}val") not in ("0", "false", "off")
    for kept, place, is_inside in ((before, border.addprevious, not opens), (behind, border.addnext, opens)):
        if kept or (begins_page and is_inside):
            paragraph = etree.Element(f"{W}p")
            if style is not None:
                paragraph.append(deepcopy(style))
                if not is_inside:
                    etree.strip_elements(paragraph, f"{W}pageBreakBefore")
            for element in kept:
                etree.SubElement(paragraph, f"{W}r").append(element)
            place(paragraph)


def _is_own(element: etree._Element, paragraph: etree._Element, tags: tuple[str, ...]) -> bool:
    """Whether it has one of these tags and stands in a run of this paragraph, not of a text box in it."""
    return element.tag in tags and next(element.iterancestors(f"{W}p", *SHAPES)) is paragraph


def _has_placeholders(shape: etree._Element) -> bool:
    has_art = any("@@" in art.get("string", "") for art in shape.iter(TEXTPATH))
    return has_art or next(shape.iter(etree.ProcessingInstruction), None) is not None


def is_alone(placeholder: Placeholder) -> bool:
    """Whether the paragraph has no other text, and ends no section of the pages."""
    texts = text_nodes(placeholder.paragraph)
    return (
        not "".join(text_of(text) for text in texts).strip()
        and sum(len(text) for text in texts) == 1
        and placeholder.paragraph.find(f"{W}pPr/{W}sectPr") is None
    )


def _enclose_rows(begin: Placeholder, end: Placeholder, opening: etree._Element, closing: etree._Element) -> bool:
    """Both placeholders are in cells of one table: encloses the rows from the first to the last."""
    last_rows = {row.getparent(): row for row in end.paragraph.iterancestors(f"{W}tr")}
    for row in begin.paragraph.iterancestors(f"{W}tr"):
        last_row = last_rows.get(row.getparent())
        if last_row is not None:
            remove_node(begin.node)
            remove_node(end.node)
            row.addprevious(opening)
            last_row.addnext(closing)
            return True
    return False


def must_end_with_paragraph(closing: etree._Element) -> bool:
    """Whether a section ends a table cell: the cell needs a paragraph even when the section prints nothing."""
    parent = closing.getparent()
    return parent is not None and parent.tag == f"{W}tc" and closing.getnext() is None
