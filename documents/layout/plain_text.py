"""An office's own text as a Word file, word for word: nothing in it is read as markup."""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby

from documents.characters import UNPRINTABLE
from documents.layout.markup import Paragraph, parse
from documents.layout.word_file import build_word_file

_PAGE = "@official\n"
_WORD_JOINER = "\u2060"  # invisible; a line that begins with it is no markup
_LONGEST_TITLE = 60
_LIST_MARK = re.compile(r"\W*(?:[\d一二三四五六七八九十]+|第.{1,3}[条章]|[A-Za-z])?\W*")  # Word puts a tab behind it
_SIGNATURE = re.compile(r"\w{2,24}\n\d{4}年\d{1,2}月\d{1,2}日")
_CELL_MARKUP = re.compile(r"¦|//|\{\{")
_NARROWEST, _WIDEST = 6, 24  # a column's share of the width, in signs


def text_as_word(text: str) -> bytes:
    """A short first line is the title; lines with the same number of tabs are a table."""
    lines = list(_markup(UNPRINTABLE.sub("", line) for line in text.splitlines()))
    if lines and len(lines[0]) <= _LONGEST_TITLE and not re.search(r"[。；：]|^一、|^\[", lines[0]):
        lines[0] = f"# {lines[0]}\n"
    if len(lines) > 1 and _SIGNATURE.fullmatch("\n".join(lines[-2:])):
        lines[-2:] = ["", f"~ {lines[-2]}", f"~~ {lines[-1]}"]
    return build_word_file(_PAGE + "\n".join(lines))


def _markup(lines: Iterable[str]) -> Iterator[str]:
    for _count, alike in groupby((line.split("\t") for line in lines if line.strip()), key=len):
        rows = list(alike)
        if _is_table(rows):
            widths = (min(max(_NARROWEST, *map(len, column)), _WIDEST) for column in zip(*rows, strict=True))
            yield f"[table {' '.join(map(str, widths))}]"
            yield from ("[row] " + " ¦ ".join(f"<{cell}" for cell in row) for row in rows)
            yield "[end]"
        else:
            joined = ("\u3000".join(row).strip() for row in rows)
            yield from (line if _is_text(line) else _WORD_JOINER + line for line in joined)


def _is_table(rows: list[list[str]]) -> bool:
    first, *others = (cell.strip() for cell in rows[0])
    has_markup = any(_CELL_MARKUP.search(cell) for row in rows for cell in row)
    return len(rows) > 1 and any(others) and not (_LIST_MARK.fullmatch(first) or has_markup)


def _is_text(line: str) -> bool:
    if line.startswith(("[", "{{")):
        return False
    (block,) = parse(_PAGE + line).blocks
    return isinstance(block, Paragraph) and block.text == line
