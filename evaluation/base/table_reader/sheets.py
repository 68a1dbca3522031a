"""A file → sheets of cells. It is opened by `documents.sandbox.tables`, in a process with limited memory and time."""

import json
import re
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import lru_cache
from typing import Any

from documents import isolation
from documents.sandbox.limits import PARSER_SECONDS
from documents.sandbox.tables.grid import LARGEST_FILE, LARGEST_UNPACKED, MOST_COLUMNS, MOST_ROWS

__all__ = ["LARGEST_FILE", "LARGEST_UNPACKED", "MOST_COLUMNS", "MOST_LINES", "Cells", "Sheet", "UnreadableFile"]
__all__ += ["open_file", "open_files", "sheets_from"]

MOST_LINES = 20_000  # of a list of people
SANDBOX = (sys.executable, "-m", "documents.sandbox.tables")
_AT_ONCE, _SMALL_FILE = 50, 100_000  # so many files of up to so many bytes share a process
_YEAR_AND_DIGIT = re.compile(r"\d{4}\.\d")

Cells = list[list[object]]


@dataclass(frozen=True, slots=True)
class Sheet:
    """`cells[0]` is line 1 of the table, and a line ends with its last filled cell.

    `hidden` and `struck` are the numbers of lines that Excel does not show, or shows struck out; `strays` are the
    addresses of cells far from the table, which are not among `cells`. `merged` has the first line, the place in the
    line and the last line of each cell that is merged downwards; `cells` repeat its value.
    """

    name: str
    cells: Cells
    hidden: frozenset[int] = frozenset()
    struck: frozenset[int] = frozenset()
    strays: tuple[str, ...] = ()
    visible: bool = True
    merged: tuple[tuple[int, int, int], ...] = ()


class UnreadableFile(Exception):  # noqa: N818 - the refusal is worded by the action
    """The file is no table. `reason` is one of: too_large, locked, not_a_table, empty, old_word.

    Of one that is too large, `limit` says what was passed (file, unpacked, rows, cells, sheets, effort).
    """

    def __init__(self, reason: str, limit: str = "", most: int = 0) -> None:
        super().__init__(reason)
        self.reason, self.limit, self.most = reason, limit, most


def open_file(data: bytes, most_rows: int = MOST_ROWS) -> list[Sheet]:
    """All sheets of a file, the hidden ones last. Raises UnreadableFile."""
    if len(data) > LARGEST_FILE:
        raise UnreadableFile("too_large", "file", LARGEST_FILE)
    return sheets_from(json.loads(_opened(bytes(data), most_rows)))


def open_files(files: Sequence[bytes], most_rows: int = MOST_ROWS) -> Iterator[list[Sheet] | UnreadableFile]:
    """As `open_file` for each. Starting a process takes longer than reading a small file, so these share one."""
    for start in range(0, len(files), _AT_ONCE):
        some = files[start : start + _AT_ONCE]
        answers = _opened_together([data for data in some if len(data) <= _SMALL_FILE], most_rows)
        for data in some:
            answer = json.loads(answers.get(data, b"{}"))
            try:
                yield sheets_from(answer) if answer and "convert" not in answer else open_file(data, most_rows)
            except UnreadableFile as unreadable:
                yield unreadable


def _opened_together(files: Sequence[bytes], most_rows: int) -> dict[bytes, bytes]:
    """File → the sandbox's answer. Empty if one of them ended the process: each is then opened alone."""
    if len(files) <= 1:
        return {}
    command = (*isolation.isolated(), *SANDBOX, str(most_rows), *(str(len(data)) for data in files))
    try:
        status, output = isolation.run(command, stdin=b"".join(files), seconds=2 * PARSER_SECONDS)
    except TimeoutError:
        return {}
    return dict(zip(files, output.splitlines(), strict=True)) if status == 0 else {}


def sheets_from(answer: dict[str, Any]) -> list[Sheet]:
    """The sheets in an answer of the sandbox. Raises UnreadableFile."""
    if "error" in answer:
        raise UnreadableFile(answer["error"], **answer["facts"])
    if not any(sheet["rows"] for sheet in answer["sheets"]):
        raise UnreadableFile("empty")
    return sorted(map(_sheet, answer["sheets"]), key=lambda sheet: not sheet.visible)


@lru_cache(maxsize=2)  # a preview reads its file again after every answer
def _opened(data: bytes, most_rows: int) -> bytes:
    command = (*isolation.isolated(), *SANDBOX, str(most_rows))
    try:
        status, output = isolation.run(command, stdin=data, seconds=2 * PARSER_SECONDS)
        if output.startswith(b'{"convert"'):
            converted = _as_docx(data, json.loads(output)["convert"])
            status, output = isolation.run(command, stdin=converted, seconds=2 * PARSER_SECONDS)
    except TimeoutError as error:
        raise UnreadableFile("too_large", "effort") from error
    if status != 0:  # ended by its limits
        raise UnreadableFile("too_large", "effort")
    return output


def _as_docx(data: bytes, ending: str) -> bytes:
    from documents.conversion import libreoffice, uploads  # noqa: PLC0415 - only for such files

    try:
        return uploads.as_docx(data, ending)
    except (libreoffice.LibreOfficeMissing, libreoffice.ConversionFailed) as error:
        raise UnreadableFile("old_word") from error


def _sheet(data: dict[str, Any]) -> Sheet:
    empty: list[object] = []
    cells = [empty] * (data["rows"][-1][0] if data["rows"] else 0)
    for row, values in data["rows"]:
        cells[row - 1] = [_value(value, in_text=not data["name"]) for value in values]
    hidden, struck = frozenset(data["hidden"]), frozenset(data["struck"])
    merged = tuple((top, place, bottom) for top, place, bottom in data.get("merged", ()))
    return Sheet(data["name"], cells, hidden, struck, tuple(data["strays"]), data["visible"], merged)


def _value(value: object, *, in_text: bool) -> object:
    """1973.1 in a text was a number in the table, and may have lost a nought."""
    if isinstance(value, list):
        return datetime.fromisoformat(value[0]) if "T" in value[0] else date.fromisoformat(value[0])
    return float(value) if in_text and isinstance(value, str) and _YEAR_AND_DIGIT.fullmatch(value) else value
