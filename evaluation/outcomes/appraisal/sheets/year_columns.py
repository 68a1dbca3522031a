"""Earlier results with columns for each year: 2024年 above 得分 and 等次, or 2024年得分. Pure."""

import re
from itertools import zip_longest

from evaluation.base.table_reader.cells import NOTHING, squeezed
from evaluation.base.table_reader.headers import SEARCHED_LINES, word_of
from evaluation.base.table_reader.layouts import read_number
from evaluation.base.table_reader.records import Reading
from evaluation.base.table_reader.sheets import Cells

YEAR_OF_HEADING = "年度栏"  # heads the years of a file that has columns for each
_YEAR = re.compile(r"(20\d\d)(?:年度?)?(\D{0,6})")
_NAME = re.compile(r"(?:.*代表)?姓名|代表")
Years = dict[str, dict[int, str]]  # year → place of a column → its word


def years_side_by_side(cells: Cells, *, no_year: str = "") -> Cells:
    """A list of 姓名, 年度 and results for each year, side by side. Any other sheet is returned as it is.

    `no_year` stands as the year of somebody who has no result in any.
    """
    for line, values in enumerate(cells[:SEARCHED_LINES]):
        upper = list(map(word_of, values))
        lower = list(map(word_of, cells[line + 1])) if line + 1 < len(cells) else []
        has_name = any(map(_NAME.fullmatch, upper))
        if not has_name and not (any(map(_NAME.fullmatch, lower)) and sum(map(bool, map(_YEAR.fullmatch, upper))) > 1):
            continue
        name_at = next(at for at, word in enumerate(upper if has_name else lower) if _NAME.fullmatch(word))
        has_two_lines = any(lower) and all(not word or _NAME.fullmatch(word) for word in lower[name_at : name_at + 1])
        has_two_lines = has_two_lines and sum(map(bool, lower)) > 1
        pairs = list(zip_longest(upper, lower if has_two_lines else [], fillvalue=""))
        rows = cells[line + 1 + has_two_lines :]
        years = _years(pairs, rows)
        if not years or {"年度", "年份"} & {*upper}:
            return cells
        taken = {name_at, *(at for columns in years.values() for at in columns)}
        shared = [at for at in range(max([len(pairs), *map(len, rows)])) if at not in taken]
        header: list[object] = [pairs[at][1] or pairs[at][0] if at < len(pairs) else "" for at in shared]
        header += [word for columns in years.values() for word in ("姓名", YEAR_OF_HEADING, *columns.values())]
        above: Cells = [*cells[:line], []] if has_two_lines else cells[:line]
        return [*above, header, *(_row(row, name_at, shared, years, no_year) for row in rows)]
    return cells


def lacks_column_for(reading: Reading, year: int) -> bool:
    """Return whether the file has columns for each year, and gives no result for this one."""
    is_side_by_side = any(use.word == YEAR_OF_HEADING for use in reading.findings.columns)
    return is_side_by_side and all(record.values["year"] != year for record in reading.records)


def _years(pairs: list[tuple[str, str]], rows: Cells) -> Years:
    years: Years = {}
    year = ""
    for at, (upper, lower) in enumerate(pairs):
        named = _YEAR.fullmatch(upper)
        year = named[1] if named else year if lower and not upper else ""  # a merged cell fills its first column
        if year:
            word = lower if lower != upper else ""
            has_numbers = any(read_number(cell, "分") is not None for row in rows for cell in row[at : at + 1])
            years.setdefault(year, {})[at] = word or (named and named[2]) or ("得分" if has_numbers else "等次")
    return years


def _row(values: list[object], name_at: int, shared: list[int], years: Years, no_year: str) -> list[object]:
    """A year without a result is left empty. With none at all the first remains, so that the row is reported."""
    cell = dict(enumerate(values))
    filled = [
        year for year, columns in years.items() if any(squeezed(cell.get(at)) not in {"", *NOTHING} for at in columns)
    ]
    if not filled and not squeezed(cell.get(name_at)):
        return [value for value in values if squeezed(value)][:1]
    row = [cell.get(at, "") for at in shared]
    for year, columns in years.items():
        own = [cell.get(name_at, ""), year if filled else no_year or year, *(cell.get(at, "") for at in columns)]
        row += own if year in (filled or [next(iter(years))]) else [""] * len(own)
    return row
