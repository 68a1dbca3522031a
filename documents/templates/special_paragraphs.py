"""Titles and signatures, whose layout depends on their text. They are recognised by the names of their styles."""

import re

from lxml import etree

from documents.templates.placeholders import SHAPES, SPACE, W, instruction, parent_of, text_nodes

TITLE, SIGNATURE, SIGNATURE_DATE = "Title", "公文署名", "公文日期"  # Word shows its own style Title as 标题
GAP = "@@gap@@"  # where the rendered text and its indent are inserted
_AFTER_INDENT = (  # elements that must follow w:ind in w:pPr
    "contextualSpacing",
    "mirrorIndents",
    "suppressOverlap",
    "jc",
    "textDirection",
    "textAlignment",
    "textboxTightWrap",
    "outlineLvl",
    "divId",
    "cnfStyle",
    "rPr",
    "sectPr",
    "pPrChange",
)
_TAGS = re.compile(r"<(?!\?)[^>]*>")


def style_ids(styles: etree._Element | None) -> dict[str, str]:
    """Style id → name, for the three styles above."""
    if styles is None:
        return {}
    names = {}
    for style in styles.iterfind(f"{W}style"):
        name = style.find(f"{W}name")
        if name is not None and name.get(f"{W}val") in (TITLE, SIGNATURE, SIGNATURE_DATE):
            names[style.get(f"{W}styleId", "")] = name.get(f"{W}val", "")
    return names


def style_of(paragraph: etree._Element | None, names: dict[str, str]) -> str:
    if paragraph is None or paragraph.tag != f"{W}p":
        return ""
    style = paragraph.find(f"{W}pPr/{W}pStyle")
    return names.get(style.get(f"{W}val", ""), "") if style is not None else ""


def _text_with_instructions(paragraph: etree._Element) -> str:
    parts = [etree.tostring(child, encoding="unicode") for child in paragraph if child.tag != f"{W}pPr"]
    return _TAGS.sub("", "".join(parts))


def _is_laid_out(paragraph: etree._Element) -> bool:
    """With a break, a seal or a text box it stays as the office has set it."""
    return next(paragraph.iter(f"{W}br", *SHAPES), None) is not None


def _reduce_to_one_run(paragraph: etree._Element) -> etree._Element:
    """Keep one run in the style of the first one; returns its empty w:t."""
    texts = text_nodes(paragraph)
    first = texts[0].getparent() if texts else None
    style = first.find(f"{W}rPr") if first is not None else None
    for child in list(paragraph):
        if child.tag != f"{W}pPr":
            paragraph.remove(child)
    run = etree.SubElement(paragraph, f"{W}r")
    if style is not None:
        run.append(style)
    return etree.SubElement(run, f"{W}t", {SPACE: "preserve"})


def extract_titles(root: etree._Element, names: dict[str, str]) -> list[str]:
    """Replace the text of every title without line breaks by `<?t n?>`; returns the texts."""
    titles: list[str] = []
    for paragraph in list(root.iter(f"{W}p")):
        if style_of(paragraph, names) != TITLE or _is_laid_out(paragraph):
            continue
        title = _text_with_instructions(paragraph)
        _reduce_to_one_run(paragraph).append(instruction("t", len(titles)))
        titles.append(title)
    return titles


def extract_signatures(root: etree._Element, names: dict[str, str]) -> list[tuple[str, str, str]]:
    """Replace every signature that a date follows by `<?s n?>`; returns (XML with four gaps, signature, date)."""
    signatures: list[tuple[str, str, str]] = []
    for paragraph in list(root.iter(f"{W}p")):
        day = paragraph.getnext()
        if style_of(paragraph, names) != SIGNATURE or style_of(day, names) != SIGNATURE_DATE or day is None:
            continue
        if _is_laid_out(paragraph) or _is_laid_out(day):
            continue
        texts = _text_with_instructions(paragraph), _text_with_instructions(day)
        xml = _xml_with_gaps(paragraph) + _xml_with_gaps(day)
        paragraph.addprevious(instruction("s", len(signatures)))
        parent_of(paragraph).remove(paragraph)
        parent_of(day).remove(day)
        signatures.append((xml, *texts))
    return signatures


def _xml_with_gaps(paragraph: etree._Element) -> str:
    properties = paragraph.find(f"{W}pPr")
    assert properties is not None  # noqa: S101 - it contains the style by which the paragraph was found
    indent = properties.find(f"{W}ind")
    if indent is None:
        indent = etree.Element(f"{W}ind")
        following = next((c for c in properties if etree.QName(c).localname in _AFTER_INDENT), None)
        if following is None:
            properties.append(indent)
        else:
            following.addprevious(indent)
    indent.attrib.clear()
    indent.set(f"{W}right", GAP)
    _reduce_to_one_run(paragraph).text = GAP
    return etree.tostring(paragraph, encoding="unicode", with_tail=False)
