"""What a reader sees in a Word file, without its fonts and page: paragraphs, tables and pictures.

The sandbox sends blocks as JSON, and they are stored in that form. So a released field keeps its name.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple


class Run(NamedTuple):
    """Words in one look. `looks` holds those of `bold`, `struck`, `superscript` and `subscript` that apply."""

    text: str
    looks: tuple[str, ...] = ()


class TextBlock(NamedTuple):
    """A paragraph. `alignment` is `center`, `right` or empty."""

    runs: tuple[Run, ...]
    alignment: str = ""

    @property
    def text(self) -> str:
        return "".join(run.text for run in self.runs)


class PictureBlock(NamedTuple):
    """`jpeg` is in Base64. The size is the one on the page, in twentieths of a point."""

    jpeg: str
    width: int
    height: int


class Gap(NamedTuple):
    """The place of a chart or a picture that could not be taken."""


class TableCell(NamedTuple):
    """`span`: the columns that it covers. `merge`: `restart` or `continue`, in a cell that covers several rows."""

    blocks: tuple[Block, ...]
    span: int = 1
    merge: str = ""


class TableBlock(NamedTuple):
    """`widths`: shares of the text width, in any unit. Every row covers all columns, and no cell holds a table."""

    widths: tuple[int, ...]
    rows: tuple[tuple[TableCell, ...], ...]


type Block = TextBlock | PictureBlock | Gap | TableBlock


def plain_block(text: str) -> TextBlock:
    return TextBlock((Run(text),))


def blocks_of_text(text: str) -> tuple[TextBlock, ...]:
    """Return a paragraph for each line that is not blank."""
    return tuple(plain_block(line.strip()) for line in text.splitlines() if line.strip())


def without_tables(blocks: Iterable[Block]) -> Iterator[TextBlock | PictureBlock | Gap]:
    """Yield the blocks in reading order, with the content of its cells in the place of each table."""
    for block in blocks:
        if isinstance(block, TableBlock):
            yield from without_tables(inner for row in block.rows for cell in row for inner in cell.blocks)
        else:
            yield block


def blocks_as_data(blocks: Iterable[Block]) -> list[dict[str, Any]]:
    """Return the blocks in a form that JSON can hold."""
    return [_as_data(block) for block in blocks]


def _as_data(block: Block) -> dict[str, Any]:
    if isinstance(block, TableBlock):
        rows = [[cell._asdict() | {"blocks": blocks_as_data(cell.blocks)} for cell in row] for row in block.rows]
        return {"widths": block.widths, "rows": rows}
    return block._asdict()


def blocks_from(data: Iterable[Mapping[str, Any]]) -> tuple[Block, ...]:
    """Return the blocks that `blocks_as_data` wrote."""
    return tuple(map(_block_from, data))


def _block_from(data: Mapping[str, Any]) -> Block:
    if "runs" in data:
        return TextBlock(tuple(Run(text, tuple(looks)) for text, looks in data["runs"]), data["alignment"])
    if "jpeg" in data:
        return PictureBlock(data["jpeg"], int(data["width"]), int(data["height"]))
    if "rows" in data:
        rows = (tuple(map(_cell_from, row)) for row in data["rows"])
        return TableBlock(tuple(map(int, data["widths"])), tuple(rows))
    return Gap()


def _cell_from(data: Mapping[str, Any]) -> TableCell:
    return TableCell(blocks_from(data["blocks"]), int(data["span"]), data["merge"])
