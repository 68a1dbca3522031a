"""The sandboxed process that reads what a file shows: `python -m documents.sandbox.visible`.

It takes the file from standard input, and writes JSON: `blocks`, or the `kind` of a file that must be converted first,
or an `error`. No markup of the file leaves the process, so comments, tracked deletions, hidden text, headers, links
and the metadata of pictures stay behind.
"""

import json
import sys
from itertools import groupby
from typing import Final, Self
from xml.etree.ElementTree import Element

from PIL import Image

from documents.blocks import Block, Gap, Run, TableBlock, TableCell, TextBlock, blocks_as_data, blocks_of_text
from documents.characters import printable
from documents.sandbox import FileError, limits
from documents.sandbox.package import Package
from documents.sandbox.shapes import Shapes
from documents.sandbox.styles import switch
from documents.sandbox.text import TextExtractor
from documents.sandbox.texts import read_text
from documents.sandbox.word_file import WordParts

MOST_COLUMNS: Final = 63  # Word allows no more
_ALIGNMENTS: Final = {"center": "center", "right": "right", "end": "right"}


class _Piece(str):
    """A piece of a line, with its looks; or a block that interrupts the line."""

    __slots__ = ("block", "looks")
    block: Block | None
    looks: tuple[str, ...]

    def __new__(cls, text: str, looks: tuple[str, ...] = (), block: Block | None = None) -> Self:
        piece = super().__new__(cls, text)
        piece.looks, piece.block = looks, block
        return piece


class BlockReader(TextExtractor):
    """Walks a file as the word count does, and gathers `blocks`. Notes are numbered, and follow the text."""

    def __init__(self, parts: WordParts) -> None:
        super().__init__(parts.styles, parts.numbering)
        self.blocks: list[Block] = []
        self._parts = parts
        self._shapes: Shapes | None = Shapes(parts)
        self._looks: tuple[str, ...] = ()
        self._rows: list[list[TableCell]] = []
        self._notes: list[tuple[str, str]] = []
        self._in_runs["w.footnoteReference"] = lambda mark: self._cite("footnotes", mark)
        self._in_runs["w.endnoteReference"] = lambda mark: self._cite("endnotes", mark)

    def read_all(self) -> list[Block]:
        for body in self._parts.bodies:
            self.read(body)
        self._shapes = None  # a note names its pictures in a list of its own
        notes = {kind: self._parts.notes(kind) for kind in {kind for kind, _note in self._notes}}
        for number, (kind, note) in enumerate(list(self._notes), 1):
            if note in notes[kind]:
                self._joined = [_Piece(f"[{number}]")]
                self.read(notes[kind][note])
        return self.blocks

    def _cite(self, kind: str, mark: Element) -> None:
        self._notes.append((kind, mark.get("w.id", "")))
        self._line.append(_Piece(f"[{len(self._notes)}]", ("superscript",)))

    def _blocks(self, parent: Element) -> None:
        if parent.tag == "w.tbl":
            self._table(parent)
        elif parent.tag == "w.tr":
            self._row(parent)
        elif parent.tag == "w.tc":
            self._cell(parent)
        else:
            super()._blocks(parent)
            self._end_last_paragraph(parent)

    def _end_last_paragraph(self, parent: Element) -> None:
        """Keep the words of a last paragraph whose end was deleted, since no other follows that could take them."""
        if parent.tag in {"w.body", "w.tc", "w.footnote", "w.endnote"}:
            self._end_paragraph(Element("w.p"), "")
            self._joined = []

    def _table(self, table: Element) -> None:
        outer, self._rows = self._rows, []
        super()._blocks(table)
        rows, self._rows = [row for row in self._rows if row], outer
        inside = [block for row in rows for cell in row for block in cell.blocks]
        is_frame = any(isinstance(block, TableBlock) for block in inside) or sum(map(len, rows)) == 1
        if is_frame:  # it only lays the page out
            self.blocks += inside
        elif inside:
            self.blocks.append(_rectangle(table, rows))

    def _row(self, row: Element) -> None:
        if not switch(row.find("w.trPr"), "w.hidden"):
            skipped = _number(row.find("w.trPr/w.gridBefore"), "w.val")
            self._rows.append([TableCell((), skipped)] if skipped else [])
            super()._blocks(row)

    def _cell(self, cell: Element) -> None:
        if not self._rows or cell.find("w.tcPr/w.cellDel") is not None:
            return
        merged = cell.find("w.tcPr/w.vMerge")
        merge = "" if merged is None else "restart" if merged.get("w.val") == "restart" else "continue"
        outer, self.blocks = self.blocks, []
        if merge != "continue":  # Word shows only the first of the merged cells
            super()._blocks(cell)
            self._end_last_paragraph(cell)
        inside, self.blocks = tuple(self.blocks), outer
        self._rows[-1].append(TableCell(inside, _number(cell.find("w.tcPr/w.gridSpan"), "w.val") or 1, merge))

    def _run(self, run: Element, boxes: list[Element]) -> None:
        raised = run.find("w.rPr/w.vertAlign")
        position = "" if raised is None else raised.get("w.val", "")
        looks = {
            "bold": switch(run.find("w.rPr"), "w.b"),
            "struck": self._styles.strikes(run, self._paragraph),
            "superscript": position == "superscript",
            "subscript": position == "subscript",
        }
        self._looks = tuple(look for look, applies in looks.items() if applies)
        super()._run(run, boxes)

    def _add(self, text: str) -> None:
        if self._fields.shows:
            self._line.append(_Piece(text, self._looks))

    def _shape(self, shape: Element, boxes: list[Element]) -> None:
        if not self._fields.shows:
            return
        for shown in self._shapes.content(shape) if self._shapes else [Gap()]:
            if isinstance(shown, Element):
                boxes.append(shown)
            else:
                self._line.append(_Piece("", block=shown))

    def _end_paragraph(self, paragraph: Element, label: str) -> None:
        """A picture and a line break each end a paragraph, because the house style indents every one."""
        aligned = paragraph.find("w.pPr/w.jc")
        alignment = "" if aligned is None else _ALIGNMENTS.get(aligned.get("w.val", ""), "")
        pieces = [piece if isinstance(piece, _Piece) else _Piece(piece) for piece in self._joined]
        line = [_Piece(label)] if "".join(pieces).strip() else []
        for piece in (*pieces, _Piece("\n")):
            if piece.block is None and piece != "\n":
                line.append(piece)
                continue
            if "".join(line).strip():
                runs = (Run("".join(alike), looks) for looks, alike in groupby(line, key=lambda piece: piece.looks))
                self.blocks.append(TextBlock(tuple(run for run in runs if run.text), alignment))
            line = []
            if piece.block is not None:
                self.blocks.append(piece.block)


def _number(element: Element | None, attribute: str) -> int:
    value = "" if element is None else element.get(attribute, "")
    return int(value[:6]) if value.isdecimal() else 0


def _rectangle(table: Element, rows: list[list[TableCell]]) -> TableBlock:
    """Return the table with every row filled up to its full width."""
    covered = [sum(cell.span for cell in row) for row in rows]
    columns = max(covered)
    if columns > MOST_COLUMNS:
        raise FileError("reading.too_demanding")
    widths = [_number(column, "w.w") for column in table.findall("w.tblGrid/w.gridCol")][:columns]
    if len(widths) < columns or not all(widths):
        widths = [1] * columns
    filled = (
        (*row, TableCell((), columns - count)) if count < columns else tuple(row)
        for row, count in zip(rows, covered, strict=True)
    )
    return TableBlock(tuple(widths), tuple(filled))


def read_visible(data: bytes) -> dict[str, object]:
    """Return the answer of the process. Raises FileError, also for a format of which only the words can be read."""
    kind, content = read_text(data)
    if content is None:
        return {"kind": kind}
    if sum(map(len, content.paragraphs)) > limits.MAX_CHARACTERS:
        raise FileError("reading.too_long", characters=limits.MAX_CHARACTERS)
    if kind == "text":
        return {"blocks": blocks_as_data(blocks_of_text(printable("\n".join(content.paragraphs))))}
    if kind != "docx":
        raise FileError("reading.wrong_kind", kind=kind)
    return {"blocks": blocks_as_data(BlockReader(WordParts(Package(data))).read_all())}


def main() -> None:
    limits.apply_limits(limits.PICTURE_MEMORY, limits.PARSER_SECONDS)
    Image.MAX_IMAGE_PIXELS = None  # `picture` has the limits
    try:
        answer = read_visible(sys.stdin.buffer.read())
    except FileError as error:
        answer = {"error": error.code, "facts": error.facts}
    json.dump(answer, sys.stdout)


if __name__ == "__main__":
    main()
