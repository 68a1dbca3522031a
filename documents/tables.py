"""Tables as Excel files. CSV files for the archive bundle are written by `bundle.index`."""

import io
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime
from typing import Any

from documents.characters import UNPRINTABLE, printable

MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
Value = str | int | float | date | None

_MIN_WIDTH, _MAX_WIDTH = 6, 60
_A4 = 9  # Excel's number for it
_UPRIGHT_WIDTH = 110  # of all columns; a wider list would shrink below 9 pt, so its page is turned
_CREATED = datetime(2000, 1, 1, tzinfo=UTC)  # so that the same tables give the same bytes
_STYLES: dict[str, dict[str, object]] = {
    "title": {"bold": True, "font_size": 16, "align": "center"},
    "heading": {"text_wrap": True, "bold": True},
    "text": {"text_wrap": True},
    "time": {"num_format": "yyyy-mm-dd hh:mm"},
    "day": {"num_format": "yyyy-mm-dd"},
    "number": {},
}
_MAX_TITLE = 31  # Excel's own limit
_INVALID_IN_TITLES = str.maketrans(dict.fromkeys(r"[]:*?/\\", ""))


@dataclass(frozen=True, slots=True)
class Sheet:
    """One table. Dates and numbers keep their types."""

    name: str
    heading: Sequence[str]
    rows: Sequence[Sequence[Value]]
    title: str = ""  # in a row of its own above the heading
    notes: Sequence[str] = ()  # lines below the table, such as those for signatures


def to_xlsx(sheets: Iterable[Sheet]) -> bytes:
    """An Excel file with one sheet a table. The heading is bold, frozen, and printed on every page."""
    from xlsxwriter import Workbook  # noqa: PLC0415 - slow to import, and most processes write no table

    out = io.BytesIO()
    with Workbook(out, {"in_memory": True, "remove_timezone": True}) as book:  # Excel has no time zones
        book.set_properties({"created": _CREATED})
        styles = {name: book.add_format({"valign": "vcenter", **style}) for name, style in _STYLES.items()}
        for sheet in sheets:
            page = book.add_worksheet(_title(sheet.name, book.sheetnames))
            top = 1 if sheet.title else 0
            if sheet.title:
                _write_across(page, 0, sheet, sheet.title, styles["title"])
                page.set_row(0, 30)
            page.freeze_panes(top + 1, 0)
            widths = list(_widths(sheet))
            set_up_printing(page)
            page.repeat_rows(top)
            page.hide_gridlines(0)  # printed too: the cells have no borders
            if sum(widths) > _UPRIGHT_WIDTH:
                page.set_landscape()
            for column, (name, width) in enumerate(zip(sheet.heading, widths, strict=True)):
                page.set_column(column, column, width)
                _write_text(page, top, column, name, styles["heading"])
            for number, row in enumerate(sheet.rows, top + 1):
                _write_row(page, number, row, styles)
            for number, note in enumerate(sheet.notes, top + len(sheet.rows) + 2):
                _write_across(page, number, sheet, note, styles["text"])
                page.set_row(number, 15 * (2 + 2 * len(note) // sum(widths)))  # a merged cell does not grow
    return out.getvalue()


def set_up_printing(page: Any) -> None:
    """Make a worksheet print on A4, one page wide, with page numbers."""
    page.set_paper(_A4)
    page.fit_to_pages(1, 0)
    page.center_horizontally()
    page.set_margins(left=0.5, right=0.5)
    page.set_footer("&C&P / &N")


def _write_across(page: Any, row: int, sheet: Sheet, text: str, style: object) -> None:
    if len(sheet.heading) > 1:
        page.merge_range(row, 0, row, len(sheet.heading) - 1, "", style)
    _write_text(page, row, 0, text, style)


def _title(name: str, taken: Iterable[str]) -> str | None:
    """None lets the library number the sheet."""
    title = UNPRINTABLE.sub("", name).translate(_INVALID_IN_TITLES)[:_MAX_TITLE].strip("'")
    return None if title.lower() in ("", *map(str.lower, taken)) else title


def _widths(sheet: Sheet) -> Iterable[int]:
    for number, name in enumerate(sheet.heading):
        longest = max(
            (len(str(row[number])) for row in sheet.rows if number < len(row) and row[number] is not None), default=0
        )
        wanted = 2 * max(len(name), longest) + 2
        yield max(_MIN_WIDTH, min(_MAX_WIDTH, wanted))


def _write_row(page: Any, row: int, values: Iterable[Value], styles: Mapping[str, object]) -> None:
    for column, value in enumerate(values):
        if isinstance(value, date):
            page.write_datetime(row, column, value, styles["time" if isinstance(value, datetime) else "day"])
        elif isinstance(value, str):
            _write_text(page, row, column, value, styles["text"])
        elif value is not None:
            page.write(row, column, value, styles["number"])


def _write_text(page: Any, row: int, column: int, text: str, style: object) -> None:
    """Never a formula, a link or markup."""
    text = printable(text)
    if text:
        page.write_string(row, column, text, style)
    else:
        page.write_blank(row, column, None, style)
