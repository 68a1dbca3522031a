"""归档目录: the index of filed papers by DA/T 22-2015 (归档文件整理规则), and CSV files."""

import csv
import io
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

HEADINGS: Final = ("序号", "档号", "文号", "责任者", "题名", "日期", "密级", "页数", "备注")
FILE_HEADINGS: Final = ("文件名", "版本")
"""The standard has no such columns, so a bundle lists them in a table of their own."""
CATEGORY: Final = "WS"
"""文书档案, the class of office papers."""
BYTE_ORDER_MARK: Final = b"\xef\xbb\xbf"
FORMULA_SIGNS: Final = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
"""Excel takes such text for a formula; the Chinese version also accepts full-width signs."""


@dataclass(frozen=True, slots=True)
class IndexRow:
    """One filed paper. `date`: eight digits, YYYYMMDD. `pages` None where the paper was not rendered."""

    code: str
    document_number: str
    author: str
    title: str
    date: str
    secrecy: str = ""
    pages: int | None = None
    remark: str = ""
    file_name: str = ""
    version: str = ""

    def __post_init__(self) -> None:
        if not (len(self.date) == 8 and self.date.isdecimal()):  # noqa: PLR2004 - DA/T 22 writes eight digits
            raise ValueError(self.date)


def archive_code(*, fonds: str, year: int, period: str, body: str, item: int) -> str:
    """档号 = 全宗号-门类·年度-期限-机构(问题)代码-件号, as in `0068-WS·2026-D30-RD-0007`.

    `period`: Y, D30 or D10 (see retention). Raises ValueError for a part that holds one of its separators.
    """
    for part in (fonds, period, body):
        if not part or set(part) & set("-·"):
            raise ValueError(part)
    return f"{fonds}-{CATEGORY}·{year:04d}-{period}-{body}-{item:04d}"


def index_rows(rows: Iterable[IndexRow]) -> Iterator[tuple[object, ...]]:
    """The rows under HEADINGS, numbered from 1 in the order given."""
    for number, row in enumerate(rows, start=1):
        yield (
            number,
            row.code,
            row.document_number,
            row.author,
            row.title,
            row.date,
            row.secrecy,
            "" if row.pages is None else row.pages,
            row.remark,
        )


def file_rows(rows: Iterable[IndexRow]) -> Iterator[tuple[object, ...]]:
    """The rows under 档号, 题名 and FILE_HEADINGS."""
    return ((row.code, row.title, row.file_name, row.version) for row in rows)


def with_files(rows: list[IndexRow], content: bytes) -> list[IndexRow]:
    """These rows with what a CSV file that was written from `file_rows` says of each."""
    _headings, *files = csv.reader(io.StringIO(content.decode("utf-8-sig"), newline=""))
    return [replace(row, file_name=file[2], version=file[3]) for row, file in zip(rows, files, strict=True)]


def parse_index(content: bytes) -> list[IndexRow]:
    """The rows of a CSV file that was written from `index_rows`."""
    _headings, *rows = csv.reader(io.StringIO(content.decode("utf-8-sig"), newline=""))
    return [
        IndexRow(code, number, author, title, day, secrecy, int(pages) if pages else None, remark)
        for _serial, code, number, author, title, day, secrecy, pages, remark in rows
    ]


def table(headings: Sequence[str], rows: Iterable[Sequence[object]]) -> Iterator[bytes]:
    """A CSV file for Excel, row by row. Text that looks like a formula gets an apostrophe."""
    yield BYTE_ORDER_MARK + _line(headings)
    for row in rows:
        yield _line(row)


def _line(cells: Sequence[object]) -> bytes:
    line = io.StringIO()
    csv.writer(line, lineterminator="\r\n").writerow([_without_formula(cell) for cell in cells])
    return line.getvalue().encode("utf-8", "replace")


def _without_formula(cell: object) -> object:
    return f"'{cell}" if isinstance(cell, str) and cell.startswith(FORMULA_SIGNS) else cell
