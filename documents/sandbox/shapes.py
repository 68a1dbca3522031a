"""What the drawings of a .docx show: pictures as they are cropped and turned, word art, and text boxes."""

import re
from base64 import b64encode
from collections.abc import Iterator
from typing import Final
from xml.etree.ElementTree import Element

from PIL import Image

from documents.blocks import Block, Gap, PictureBlock, plain_block
from documents.sandbox.picture import as_shown
from documents.sandbox.text import shown_children
from documents.sandbox.word_file import WordParts

MOST_PICTURES: Final = 100  # of one file
_EMU_A_TWIP: Final = 635
_QUARTER_TURN: Final = 90 * 60_000
_TURNS: Final = {1: Image.Transpose.ROTATE_270, 2: Image.Transpose.ROTATE_180, 3: Image.Transpose.ROTATE_90}
_FLIPS: Final = {"flipH": Image.Transpose.FLIP_LEFT_RIGHT, "flipV": Image.Transpose.FLIP_TOP_BOTTOM}
_TWIPS: Final = {"pt": 20, "in": 1440, "cm": 567, "mm": 56.7, "px": 15}
_NOT_DRAWN: Final = frozenset({"chart", "relIds", "contentPart"})  # charts, SmartArt and ink are no pictures in a file
_TRUE: Final = ("1", "true")


class Shapes:
    """Reads the drawings of the main part of one file."""

    def __init__(self, parts: WordParts) -> None:
        self._package = parts.package
        self._targets = {relation.id: relation.target for relation in parts.related if not relation.external}
        self._pictures = 0

    def content(self, parent: Element) -> Iterator[Block | Element]:
        """Yield the blocks that a drawing shows, and the element of each of its text boxes."""
        for child in shown_children(parent):
            name = _name(child)
            if _is_hidden(child):
                continue
            if child.tag == "w.txbxContent":
                yield child
            elif name == "textpath" and (words := child.get("string", "").strip()):
                yield plain_block(words)._replace(alignment="center")
            elif name in _NOT_DRAWN:
                yield Gap()
            elif _child(child, "blipFill") is not None or _child(child, "imagedata") is not None:
                yield from self._with_picture(child)
            elif _child(child, "spPr") is not None and _child(child, "spPr", "blipFill") is not None:
                yield Gap()  # a shape that is filled with a picture shows an unknown part of it
                yield from self.content(child)
            else:
                yield from self.content(child)

    def _with_picture(self, shape: Element) -> Iterator[Block | Element]:
        """WPS gives every old-style text box an `imagedata` that names no picture."""
        old_style = _child(shape, "imagedata")
        if old_style is None or {"r.id", "r.href", "src"} & old_style.attrib.keys():
            yield self._picture(shape, old_style)
        yield from self.content(shape)

    def _picture(self, shape: Element, old_style: Element | None) -> Block:
        self._pictures += 1
        if self._pictures > MOST_PICTURES:
            return Gap()
        try:
            return self._drawn(shape) if old_style is None else self._drawn_in_vml(shape, old_style)
        except Exception:  # noqa: BLE001 - on damaged pictures the decoders raise errors of every kind
            return Gap()

    def _drawn(self, shape: Element) -> Block:
        cut, frame = _attributes(shape, "blipFill", "srcRect"), _attributes(shape, "spPr", "xfrm")
        size = _attributes(shape, "spPr", "xfrm", "ext")
        width, height = (int(size[side]) // _EMU_A_TWIP for side in ("cx", "cy"))
        crop = [_share(cut.get(side, "0"), 100_000) for side in "ltrb"]
        turns = [flip for name, flip in _FLIPS.items() if frame.get(name) in _TRUE]
        if quarters := round(int(frame.get("rot", "0")) / _QUARTER_TURN) % 4:
            turns.append(_TURNS[quarters])
        if quarters % 2:
            width, height = height, width
        return self._block(_attributes(shape, "blipFill", "blip")["r.embed"], (width, height), crop, turns)

    def _drawn_in_vml(self, shape: Element, picture: Element) -> Block:
        style = shape.get("style", "")
        lengths = re.findall(r"(?<![\w-])(width|height):\s*([\d.]+)(pt|in|cm|mm|px)", style)
        size = {side: round(float(number) * _TWIPS[unit]) for side, number, unit in lengths}
        crop = [_share(picture.get(f"crop{side}", "0"), 1) for side in ("left", "top", "right", "bottom")]
        return self._block(picture.attrib["r.id"], (size["width"], size["height"]), crop, [])

    def _block(self, relation: str, size: tuple[int, int], crop: list[float], turns: list[Image.Transpose]) -> Block:
        data = self._package.part(self._targets[relation])
        if data is None or min(size) <= 0:
            return Gap()
        return PictureBlock(b64encode(as_shown(data, crop, turns)).decode(), *size)


def _name(element: Element) -> str:
    """Return the tag without its namespace, which differs between the flavours of the format."""
    return element.tag.rpartition("}")[2]


def _child(element: Element, *path: str) -> Element | None:
    name, *rest = path
    child = next((child for child in element if _name(child) == name), None)
    return _child(child, *rest) if rest and child is not None else child


def _attributes(element: Element, *path: str) -> dict[str, str]:
    child = _child(element, *path)
    return {} if child is None else child.attrib


def _is_hidden(element: Element) -> bool:
    paths = (("docPr",), ("cNvPr",), ("nvPicPr", "cNvPr"))
    is_marked = any(_attributes(element, *path).get("hidden") in _TRUE for path in paths)
    return is_marked or "visibility:hidden" in element.get("style", "").replace(" ", "")


def _share(value: str, whole: int) -> float:
    """Read a length that is cropped: a percentage, 65536ths (`f`), or parts of `whole`. A margin crops nothing."""
    unit = {"%": 100, "f": 65_536}.get(value[-1:], whole)
    return max(float(value.rstrip("%f")) / unit, 0)
