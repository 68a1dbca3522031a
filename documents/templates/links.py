"""Takes linked pictures out of a template, so that neither Word nor LibreOffice fetches one for a paper."""

import posixpath
from collections.abc import Callable

from lxml import etree

from documents.sandbox.fields import PICTURES
from documents.sandbox.relations import is_remote

Parse = Callable[[bytes], etree._Element]  # noqa: SLF001 - lxml's name for its elements
_HOLDERS = ("drawing", "pict", "object")


def without_linked_pictures(parts: dict[str, bytes], parse: Parse) -> dict[str, bytes]:
    """A picture that is also kept in the file stays. Parts without links keep their bytes."""
    kept = dict(parts)
    names = {name.lower(): name for name in parts}  # Word ignores the case
    for lower, name in names.items():
        if lower.endswith(".rels") and b"External" in parts[name]:
            relations = parse(parts[name])
            links = [relation for relation in relations if _is_ignored(relation)]
            folder, file = posixpath.split(lower)
            owner = names.get(posixpath.join(posixpath.dirname(folder), file.removesuffix(".rels")))
            if links and owner:
                kept[owner] = _without_references(parse(kept[owner]), {link.get("Id", "") for link in links})
            for link in links:
                _remove(link)
            kept[name] = _written(relations) if links else parts[name]
    for lower, name in names.items():
        if lower.endswith(".xml") and b"instr" in kept[name] and _unwrap_fields(root := parse(kept[name])):
            kept[name] = _written(root)
    return kept


def _is_ignored(relation: etree._Element) -> bool:
    """Word also notes which .dotx on the author's own disk a file began from."""
    kind = relation.get("Type", "").rsplit("/", 1)[-1]
    is_own_dotx = kind == "attachedTemplate" and not is_remote(relation.get("Target", ""))
    return relation.get("TargetMode") == "External" and (kind == "image" or is_own_dotx)


def _without_references(root: etree._Element, links: set[str]) -> bytes:
    for element in list(root.iter()):
        references = {name: value for name, value in element.attrib.items() if "/relationships}" in str(name)}
        linked = [name for name, value in references.items() if value in links]
        for name in linked:
            del element.attrib[name]
        if linked and len(linked) == len(references):
            holder = next((outer for outer in element.iterancestors() if _tag(outer) in _HOLDERS), element)
            has_text = any(_tag(inner) in {"t", "textpath"} for inner in holder.iter())
            _remove(element if has_text else holder)
    return _written(root)


def _unwrap_fields(root: etree._Element) -> bool:
    """Leave only the result of each INCLUDEPICTURE. Returns whether there was one."""
    fields: list[list[etree._Element]] = []  # the marks and codes of those that are open
    has_changed = False
    for element in list(root.iter("{*}fldSimple", "{*}fldChar", "{*}instrText")):
        if _tag(element) == "fldSimple":
            if _is_picture(_attribute(element, "instr")):
                for result in list(element):
                    element.addprevious(result)
                _remove(element)
                has_changed = True
            continue
        mark = _attribute(element, "fldCharType")
        if mark == "begin":
            fields.append([])
        if fields:
            fields[-1].append(element)
        if fields and mark == "end":
            pieces = fields.pop()
            if _is_picture("".join(piece.text or "" for piece in pieces)):
                for piece in pieces:
                    _remove(piece)
                has_changed = True
    return has_changed


def _is_picture(code: str) -> bool:
    return next(iter(code.upper().replace('"', " ").split()), "") in PICTURES


def _tag(element: etree._Element) -> str:
    return etree.QName(element).localname


def _attribute(element: etree._Element, name: str) -> str:
    return element.get(f"{{{etree.QName(element).namespace}}}{name}", "")


def _remove(element: etree._Element) -> None:
    if (parent := element.getparent()) is not None:
        parent.remove(element)


def _written(root: etree._Element) -> bytes:
    return etree.tostring(root, encoding="UTF-8", xml_declaration=True, standalone=True)
