"""The columns of a filled table: one that would break its text gets the room that others do not need."""

import re
from functools import cache, lru_cache
from itertools import groupby
from math import ceil
from typing import NamedTuple

from documents.layout.measuring import Text, measure

PADDING = 2 * 57 + 30  # of a cell, with its rule and a little to spare
_BY_HAND = 0.8  # of its width stays with a column that is filled in by hand
_BROKEN_NAME = '·</w:t><w:br/><w:t xml:space="preserve">'  # by `documents.names.listed_name`
_WIDE_DIGITS = 1.25  # a year must stay whole in any font that stands in for Times New Roman
_PAGE = 8000  # the height of the text on a page in landscape
_WORTH_LOWERING = 0.85  # of its height must a table have with other widths, to get them
_JUDGED_ROWS = 60  # of a long table stand for the others
_NARROWEST, _STEP = 1120, 50  # a column keeps room for four characters, and grows in steps
_YEAR = re.compile(r"\d{4}")
_GRID = re.compile(r'<w:gridCol w:w="(\d+)"')
_SPAN = re.compile(r'<w:gridSpan w:val="(\d+)"')
_CELL_WIDTH = re.compile(r'<w:tcW w:w="\d+"')
_HEIGHT = re.compile(r'<w:trHeight w:val="(\d+)"')


class Cell(NamedTuple):
    """`needs`: the width in which no line of it is broken; 0 for an empty one."""

    span: int
    needs: float
    paragraphs: tuple[Text, ...]


class Row(NamedTuple):
    """`least`: its height, unless `text` is higher. `is_filled`: it is no heading, and has more than its number."""

    xml: str
    least: int
    text: int
    is_head: bool
    is_filled: bool
    keeps: bool
    is_unbroken: bool


@lru_cache(maxsize=4096)
def _cell(xml: str) -> Cell:
    paragraphs = tuple(map(measure, xml.split("</w:p>")[:-1]))
    span = _SPAN.search(xml)
    widest = max((max(text.widths) for text in paragraphs), default=0)
    if any(_YEAR.fullmatch(line) for text in paragraphs for line in text.lines):
        widest *= _WIDE_DIGITS
    return Cell(int(span[1]) if span else 1, widest and widest + PADDING, paragraphs)


def fit_table(table: str) -> list[Row]:
    """The rows of the XML between the tags of a table; the first begins with its properties."""
    if _BROKEN_NAME in table:
        whole = fit_table(table.replace(_BROKEN_NAME, "·"))
        if all(row.is_unbroken for row in whole):
            return whole
    sources = table.split("</w:tr>")[:-1]
    given = [int(width) for width in _GRID.findall(table, 0, table.find("</w:tblGrid>"))]
    rows = [[_cell(xml) for xml in source.split("<w:tc>")[1:]] for source in sources]
    heads = ["<w:tblHeader/>" in source for source in sources]
    is_regular = all(sum([cell.span for cell in cells]) == len(given) for cells in rows)
    widths = _widths(given, rows) if is_regular else given
    if is_regular:
        widths = _lowered(given, widths, sources, rows)
    fitted = []
    for source, cells, is_head in zip(sources, rows, heads, strict=True):
        rooms = widths if len(cells) == len(widths) else _rooms(cells, widths)
        heights = [_height(cell, room) for cell, room in zip(cells, rooms, strict=True)]
        least = _HEIGHT.search(source)
        is_filled = not is_head and any(cell.needs for cell in cells[1:] or cells)
        is_unbroken = all(cell.needs <= room + 1 for cell, room in zip(cells, rooms, strict=True))
        xml = source if widths == given else _with_widths(source, widths, rooms)
        keeps = bool(cells and cells[0].paragraphs and cells[0].paragraphs[0].keeps)
        fitted.append(
            Row(
                f"{xml}</w:tr>",
                int(least[1]) if least else 0,
                max(heights, default=0),
                is_head,
                is_filled,
                keeps,
                is_unbroken,
            )
        )
    return fitted


@lru_cache(maxsize=4096)
def _height(cell: Cell, room: int) -> int:
    """A column holds whole characters only."""
    inner = max(room - PADDING, 1)
    return sum(
        text.count(inner if cell.needs <= room + 1 else max(inner - 120, 200)) * text.pitch for text in cell.paragraphs
    )


def _rooms(cells: list[Cell], widths: list[int]) -> list[int]:
    rooms, at = [], 0
    for cell in cells:
        rooms.append(sum(widths[at : at + cell.span]))
        at += cell.span
    return rooms


def _with_widths(row: str, widths: list[int], rooms: list[int]) -> str:
    columns, cells = iter(widths), iter(rooms)
    row = _GRID.sub(lambda _old: f'<w:gridCol w:w="{next(columns)}"', row)
    return _CELL_WIDTH.sub(lambda _old: f'<w:tcW w:w="{next(cells)}"', row)


def _needs(given: list[int], rows: list[list[Cell]]) -> list[float]:
    """Of each column. One with an empty cell may be filled in by hand."""
    needs = [0.0] * len(given)
    plain = [cells for cells in rows if len(cells) == len(given)]
    for at, column in enumerate(zip(*plain, strict=True)):
        wanted = [cell.needs for cell in column]
        needs[at] = max(*wanted, 0 if all(wanted) else given[at] * _BY_HAND)
    for cells in (cells for cells in rows if len(cells) != len(given)):
        at = 0
        for cell, room in zip(cells, _rooms(cells, given), strict=True):
            share = cell.needs / room or _BY_HAND
            for column_at in range(at, at + cell.span):
                needs[column_at] = max(needs[column_at], given[column_at] * share)
            at += cell.span
    return needs


def _widths(given: list[int], rows: list[list[Cell]]) -> list[int]:
    """Neighbours of one width stay alike where they can; always on a ballot, where no grade gets a larger box."""
    needs = _needs(given, rows)
    if all(need <= width for need, width in zip(needs, given, strict=True)):
        return given
    alike: list[float] = []
    must: list[float] = []
    for _width, columns in groupby(range(len(given)), key=given.__getitem__):
        group = list(columns)
        own = [needs[at] for at in group]
        is_blank = any(len(cells) == len(given) and not any(cells[at].needs for at in group) for cells in rows)
        alike += [max(own)] * len(own)
        must += [max(own)] * len(own) if is_blank else own
    return _shared_out(given, alike if sum(alike) <= sum(given) else must)


def _shared_out(given: list[int], needs: list[float]) -> list[int]:
    """Who lacks least is served first: a name gets its line before a long post, which would break anyway."""
    lacks = [max(0.0, need - width) for need, width in zip(needs, given, strict=True)]
    spares = [max(0.0, width - need) for need, width in zip(needs, given, strict=True)]
    if not any(spares):
        return given
    left, gains = sum(spares), {0.0: 0.0}
    for lack in sorted(set(lacks) - {0.0}):
        gains[lack] = min(lack, left / lacks.count(lack))
        left -= gains[lack] * lacks.count(lack)
    taken = 1 - left / sum(spares)
    return [round(width + gains[lack] - spare * taken) for width, lack, spare in zip(given, lacks, spares, strict=True)]


def _lowered(given: list[int], widths: list[int], sources: list[str], rows: list[list[Cell]]) -> list[int]:
    """Return other widths for a table that is longer than a page, if they make it much lower."""
    judged = [
        (int(least[1]) if (least := _HEIGHT.search(source)) else 0, cells)
        for source, cells in zip(sources[:_JUDGED_ROWS], rows, strict=False)
        if len(cells) == len(widths)
    ]

    def height(rooms: list[int]) -> int:
        return sum(max(least, *map(_height, cells, rooms, strict=True)) for least, cells in judged)

    now = height(widths)
    if now <= _PAGE or sum(least for least, _cells in judged) > now * _WORTH_LOWERING:
        return widths
    others = _by_fullness(given, widths, _needs(given, rows), [cells for _least, cells in judged])
    return others if height(others) <= now * _WORTH_LOWERING else widths


def _by_fullness(given: list[int], widths: list[int], needs: list[float], rows: list[list[Cell]]) -> list[int]:
    """Begin with narrow columns, and always widen the one whose high cells gain most from the room."""
    columns = list(zip(*rows, strict=True))
    rooms = [
        min(width, ceil(need), max(_NARROWEST, 0 if all(cell.needs for cell in column) else ceil(own * _BY_HAND)))
        for own, width, need, column in zip(given, widths, needs, columns, strict=True)
    ]

    @cache
    def burden(at: int, room: int) -> int:
        return sum(_height(cell, room) ** 3 for cell in columns[at])

    def gain(at: int, more: int) -> float:
        return (burden(at, rooms[at]) - burden(at, rooms[at] + more)) / more

    while (left := sum(widths) - sum(rooms)) >= _STEP:
        steps = range(_STEP, min(left, _NARROWEST) + 1, _STEP)
        best, at, more = max((gain(at, more), at, more) for at in range(len(rooms)) for more in steps)
        if best <= 0:
            break
        rooms[at] += more
    return [room + left // len(rooms) + (at < left % len(rooms)) for at, room in enumerate(rooms)]
