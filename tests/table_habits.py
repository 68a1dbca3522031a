"""Writes a clean table again with the habits of offices, in the formats that they save."""

import csv
import html
import io
import json
import quopri
from datetime import date

import docx
import xlsxwriter

from documents.sandbox import FileError
from documents.sandbox.tables.grid import MOST_ROWS
from documents.sandbox.tables.opening import open_table


def opened_here(data, most_rows=MOST_ROWS):
    """What the sandbox would answer, without its process."""
    try:
        return json.dumps(open_table(data, most_rows)).encode()
    except FileError as error:
        return json.dumps({"error": error.code, "facts": error.facts}).encode()


def xlsx(*sheets, finish=lambda _book, _sheet: None):
    kept = io.BytesIO()
    with xlsxwriter.Workbook(kept, {"in_memory": True, "default_date_format": "yyyy/m/d"}) as book:
        for rows in sheets:
            sheet = book.add_worksheet()
            for number, row in enumerate(rows):
                sheet.write_row(number, 0, row)
        finish(book, book.worksheets()[0])
    return kept.getvalue()


def delimited(rows, delimiter=",", encoding="utf-8-sig"):
    kept = io.StringIO()
    csv.writer(kept, delimiter=delimiter).writerows(rows)
    return kept.getvalue().encode(encoding)


def web_page(rows):
    lines = ("".join(f"<td><p>{html.escape(str(cell))}</p></td>" for cell in row) for row in rows)
    table = "".join(f"<tr>{line}</tr>" for line in lines)
    return f"<html><body><table><tr><td><table>{table}</table></td></tr></table></body></html>".encode()


def single_file_page(rows):
    head = b'MIME-Version: 1.0\r\nContent-Type: multipart/related; boundary="b"\r\n\r\n--b\r\n'
    part = b"Content-Type: text/html\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n"
    return head + part + quopri.encodestring(web_page(rows)) + b"\r\n--b--"


def word_file(rows):
    document, kept = docx.Document(), io.BytesIO()
    table = document.add_table(0, max(map(len, rows)))
    for row in rows:
        for cell, value in zip(table.add_row().cells, row, strict=False):
            cell.text = str(value)
    document.save(kept)
    return kept.getvalue()


FORMATS = (
    xlsx,
    xlsx,
    delimited,
    web_page,
    single_file_page,
    word_file,
    lambda rows: delimited(rows, ";", "gb18030"),
    lambda rows: delimited(rows, "\t", "utf-16"),
)
_DAYS = (
    "{0.year}年{0.month}月{0.day}号",
    "{0:%Y%m%d}",
    "{0.year}.{0.month}.{0.day}",
    "{0.year}/{0.month}/{0.day} 9:30",
)
_NAMES = ("{0}", "{0}（女，回族）", " {0}\u202c", "{0[0]}　{1}")
_FOOTERS = (["填表人：何清"], ["合计", "4人"], ["以下空白"], ["注：本表一式两份"], ["审核人：", "何清"])


def with_habits(random, header, rows, *, of_people=True):
    """The rows of one sheet, and the number of each of the clean rows in it."""
    order = random.sample(range(len(header)), len(header))
    numbered, ditto, margin = (random.random() < 0.4 for _habit in range(3))

    def line(number, cells):
        return [""] * margin + [number] * numbered + [cells[place] for place in order]

    heading = line("序号", [random.choice((word, " ".join(word), f"{word}（必填）")) for word in header])
    lines = [*random.choice(([], [["青禾镇登记表"]], [["附件2"], [], ["青禾镇登记表"]])), heading]
    numbers = []
    for place, row in enumerate(rows):
        lines += random.choice(([], [], [[]], [heading])) if place else []
        cells = [random.choice(_DAYS).format(cell) if isinstance(cell, date) and place % 2 else cell for cell in row]
        if ditto and place:
            cells = [
                "同上" if cell == above != "" else new
                for new, cell, above in zip(cells, row, rows[place - 1], strict=True)
            ]
        if of_people:
            cells[0] = random.choice(_NAMES).format(row[0], row[0][1:])
        lines.append(line(place + 1, cells))
        numbers.append(len(lines))
    footers = random.sample(_FOOTERS, random.randrange(3))
    return lines + [[""] * margin + footer for footer in footers], numbers
