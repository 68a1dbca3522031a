"""Text with commas, tabs or semicolons between its cells.

CleverCSV does not fit: it cuts a single column of sentences at their Chinese commas, and is slow to load.
"""

import csv
import re
from collections.abc import Iterator

from documents.sandbox.tables.grid import Book

_SAMPLE = 60  # lines that decide the delimiter
_NARROW = 2  # cells; too few to tell a row from a line within a cell


def read_delimited(text: str, book: Book) -> None:
    lines = re.sub(r"\r\n?", "\n", text).rstrip("\x1a").split("\n")
    declared = re.fullmatch(r'"?sep=([^"])"?', lines[0])  # Excel's hint, which it does not show as a row
    lines = lines[1:] if declared else lines
    delimiter = declared[1] if declared else _delimiter(lines)
    book.expect(cells=sum(sum(map(bool, line.split(delimiter))) for line in lines if '"' not in line))
    grid = book.add()
    for row, cells in enumerate(_records(lines, delimiter)):
        for column, cell in enumerate(cells):
            grid.put(row, column, cell)


def _delimiter(lines: list[str]) -> str:
    """The sign that most lines have. A bar or a Chinese comma counts only where it stands beside 姓名."""
    sample = [re.sub(r'"[^"]*"', "", line) for line in lines[: _SAMPLE * 10] if line.strip()][:_SAMPLE]
    head = "\n".join(sample)
    signs = [
        "\t",
        ",",
        ";",
        *(sign for sign in "|，" if re.search(rf"姓名 *[{sign}]|[{sign}] *姓名 *$", head, re.MULTILINE)),
    ]
    return max(signs, key=lambda sign: (sum(sign in line for line in sample), sign == "\t", head.count(sign)))


def _records(lines: list[str], delimiter: str) -> Iterator[list[str]]:
    """A quotation mark that is left open is a sign like any other, and swallows no row."""
    start = width = 0
    while start < len(lines):
        cells, used = lines[start].split(delimiter), 1
        if '"' in lines[start]:
            cells, used = _quoted(lines, start, delimiter, width) or (_loosely(lines[start], delimiter), 1)
        width = max(width, len(cells))
        start += used
        yield cells


def _quoted(lines: list[str], start: int, delimiter: str, width: int) -> tuple[list[str], int] | None:
    """The record that begins at this line, and how many lines it has; None if its quotation marks do not pair."""
    following = (f"{lines[number]}\n" for number in range(start, len(lines)))
    reader = csv.reader(following, delimiter=delimiter, strict=True, skipinitialspace=delimiter != " ")
    try:
        cells = next(reader)
    except csv.Error:
        return None
    used = lines[start : start + reader.line_num]
    are_rows = len(used) > 1 and width > _NARROW and all(line.count(delimiter) == width - 1 for line in used)
    return None if are_rows else (cells, len(used))


def _loosely(line: str, delimiter: str) -> list[str]:
    sign = re.escape(delimiter)
    cells = re.findall(
        rf'(?:^|{sign})(?:"((?:[^"]|"")*)" *(?={sign}|$)|([^{sign}]*))', f" {line}" if line[0] == delimiter else line
    )
    return [quoted.replace('""', '"') or plain for quoted, plain in cells]
