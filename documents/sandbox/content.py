"""What every reader of a text gives, and a collector for the formats that are read from start to end."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple


class Content(NamedTuple):
    """`rows`: for each row of a table its first paragraph, and the one after its last.

    `special_text`: text by its kind (`extraction.NOTES`). `uncounted`: the same for what no count speaks of:
    comments, struck_text, word_art, and hidden_elsewhere than in the body.
    `unstruck`: by its number, a paragraph without its struck-out text.
    """

    paragraphs: list[str]
    rows: list[tuple[int, int]]
    special_text: dict[str, str]
    uncounted: Mapping[str, str] = {}
    unstruck: Sequence[tuple[int, str]] = ()


class Collector:
    def __init__(self) -> None:
        self.paragraphs: list[str] = []
        self.rows: list[tuple[int, int]] = []
        self.line: list[str] = []
        self._special: dict[str, list[str]] = {}

    def add_special(self, kind: str, text: str) -> None:
        self._special.setdefault(kind, []).append(text)

    def end_paragraph(self) -> None:
        self.paragraphs.append("".join(self.line))
        self.line = []

    def end_row(self, start: int) -> None:
        if start < len(self.paragraphs):
            self.rows.append((start, len(self.paragraphs)))

    def content(self) -> Content:
        special = {kind: text for kind, pieces in self._special.items() if (text := "".join(pieces).strip())}
        return Content(self.paragraphs, self.rows, special)
