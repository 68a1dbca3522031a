"""The first rows of each list under the file's own headings, with what each column is read as. Previews show them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice

from evaluation.base.table_reader.cells import squeezed, text_of
from evaluation.base.table_reader.headers import SEARCHED_LINES, Header, Names, column_keys, plain_word, word_of
from evaluation.base.table_reader.rows import FURTHER_NAME, SHEET
from evaluation.base.table_reader.sheets import Cells, Sheet

MOST_ROWS = 100


@dataclass(frozen=True, slots=True)
class FileColumn:
    """A column of a file. `field` is what it is read as: nothing if it is empty, and None while nobody knows.

    The answer "column:" + `key` changes that. A list of names without a header has no key.
    """

    place: int
    heading: str
    key: str
    field: str | None


@dataclass(frozen=True, slots=True)
class Excerpt:
    """The columns of one list, and the cells of its first rows by their numbers. `row_count` counts all its rows."""

    columns: tuple[FileColumn, ...]
    rows: Mapping[int, Sequence[object]]
    row_count: int


def excerpt_of(cells: Cells, header: Header, rows: Iterable[int], fields: Mapping[int, str | None]) -> Excerpt:
    """Return the excerpt with these rows. `fields` says by its place what each column is read as."""
    numbers = list(dict.fromkeys(row % FURTHER_NAME for row in rows))
    keys = column_keys([*header.words, *[""] * max(fields, default=0)])
    columns = tuple(
        FileColumn(
            place,
            text_of("".join(header.texts[place : place + 1])) or header.word_at(place),
            keys[place] if header.words else "",
            field,
        )
        for place, field in sorted(fields.items())
    )
    return Excerpt(columns, {row: cells[row % SHEET - 1] for row in numbers[:MOST_ROWS]}, len(numbers))


def guess_excerpt(sheets: Sequence[Sheet], names: Names, *, needs_known_word: bool = False) -> list[Excerpt]:
    """Return the likeliest table of a file in which no header was found, so that somebody can name its columns.

    Its header is the first line of several cells that has a known word, or else the first line of several cells.
    """
    candidates = [
        (sheet.cells, at)
        for sheet in sheets
        if sheet.visible
        for at, line in islice(((at, line) for at, line in enumerate(sheet.cells) if line), SEARCHED_LINES)
        if len({*map(squeezed, line)} - {""}) > 1
    ]
    known = [(cells, at) for cells, at in candidates if any(plain_word(cell) in names for cell in cells[at])]
    if not known and (needs_known_word or not candidates):
        return []
    cells, at = (known or candidates)[0]
    header = Header(at, {}, "", tuple(map(word_of, cells[at])), tuple(map(text_of, cells[at])))
    named = {place: names.get(key) for place, key in enumerate(column_keys(cells[at]))}
    fields = {place: "" if field == "number" else field for place, field in named.items()}
    rows = (row for row, line in enumerate(cells, start=1) if line and row > header.row)
    return [excerpt_of(cells, header, rows, fields)]
