"""Takes Word's comments out of a template: what a colleague noted in it must not go out with every paper."""

import posixpath

from lxml import etree

from documents.templates.links import Parse

_KINDS = ("comments", "commentsExtended", "commentsIds", "commentsExtensible", "people")  # the last names the authors
_MARKS = ("{*}commentRangeStart", "{*}commentRangeEnd", "{*}commentReference")


def without_comments(parts: dict[str, bytes], parse: Parse) -> dict[str, bytes]:
    """Parts that have nothing to do with comments keep their bytes."""
    kept, gone = dict(parts), {f"word/{kind.lower()}.xml" for kind in _KINDS}
    for name, data in parts.items():
        if name.lower().endswith(".rels") and (b"/comments" in data or b"/people" in data):
            root = parse(data)
            links = [link for link in root if link.get("Type", "").rsplit("/", 1)[-1] in _KINDS]
            folder = posixpath.dirname(posixpath.dirname(name))
            gone |= {
                posixpath.normpath(posixpath.join("/", folder, link.get("Target", "")))[1:].lower() for link in links
            }
            kept[name] = _without(root, links)
        elif name.lower().endswith(".xml") and (b"commentRange" in data or b"commentReference" in data):
            root = parse(data)
            kept[name] = _without(root, list(root.iter(*_MARKS)))
    gone -= {"word/document.xml", "[content_types].xml"}
    gone |= {posixpath.join(posixpath.dirname(name), "_rels", f"{posixpath.basename(name)}.rels") for name in gone}
    types = parse(kept["[Content_Types].xml"])
    if declared := [entry for entry in types if entry.get("PartName", "").lstrip("/").lower() in gone]:
        kept["[Content_Types].xml"] = _without(types, declared)
    return {name: data for name, data in kept.items() if name.lower() not in gone}


def _without(root: etree._Element, elements: list[etree._Element]) -> bytes:
    for element in elements:
        if (parent := element.getparent()) is not None:
            parent.remove(element)
    return etree.tostring(root, encoding="UTF-8", xml_declaration=True, standalone=True)
