"""The text and tables of a Word file that was made here, to show it on a page."""

import io
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class PreviewBlock:
    """A paragraph (`text`) or a table (`rows`)."""

    text: str = ""
    is_centred: bool = False
    rows: tuple[tuple[str, ...], ...] = ()


def preview_of(word: bytes) -> list[PreviewBlock]:
    """The body in reading order, without empty paragraphs."""
    import docx  # noqa: PLC0415 - large, and seldom needed
    from docx.enum.text import WD_ALIGN_PARAGRAPH  # noqa: PLC0415
    from docx.table import Table  # noqa: PLC0415

    blocks = []
    for part in docx.Document(io.BytesIO(word)).iter_inner_content():
        if isinstance(part, Table):
            blocks.append(PreviewBlock(rows=tuple(tuple(cell.text for cell in row.cells) for row in part.rows)))
        elif part.text.strip():
            alignment = part.alignment
            if alignment is None and part.style is not None:
                alignment = part.style.paragraph_format.alignment
            blocks.append(PreviewBlock(part.text, is_centred=alignment == WD_ALIGN_PARAGRAPH.CENTER))
    return blocks
