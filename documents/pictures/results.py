"""A meeting's results as a notice for the wall: what the result sheet says, in large type and without signatures."""

from collections.abc import Sequence

from documents.facts import ResultSheet
from documents.pictures.drawing import INK, PAGE, RED, SOFT, Drawing, width_of, wrapped
from documents.statements.count import day_words
from documents.vocabulary import reword

WIDTH, EDGE = PAGE[1], 18  # mm: A4 on its side, and longer where the names need it
INNER = WIDTH - 2 * EDGE
TITLE, LARGEST, NOTE = 11, 7.5, 4.8  # sizes of type
LONGEST_NAME = 14  # em; a longer one takes more lines
PADDING = 1.5  # em, in each column
BAND = "#f7f1e4"


def results_picture(sheet: ResultSheet) -> str:
    on, y = Drawing(WIDTH, 0), 26.0
    heading = reword("民主测评结果", sheet.vocabulary)
    on.rect(0, 0, WIDTH, 5, RED)
    for line in (*wrapped(sheet.full_title, INNER / TITLE), heading):
        on.text(WIDTH / 2, y, line, TITLE, bold=True, song=True, colour=RED, anchor="middle")
        y += TITLE * 1.35
    for line in wrapped(f"{day_words(sheet.on)}　{sheet.place}", INNER / NOTE):
        on.text(WIDTH / 2, y - 3, line, NOTE, colour=SOFT, anchor="middle")
        y += NOTE * 1.45
    y = _table(on, _cells(sheet), y - 3) + 10
    totals, ballots = sheet.totals, reword("测评票", sheet.vocabulary)
    counted = (
        f"应到{totals.due}人，实到{totals.present}人。发出{ballots}{totals.issued}张，收回{totals.returned}张，"
        f"其中有效票{totals.valid}张，无效票{totals.invalid}张。"
    )
    for note in (counted, sheet.way + sheet.recorded, sheet.rule, sheet.correction):
        y = on.paragraph(EDGE, y, note, NOTE, INNER - NOTE, colour=SOFT)
    on.text(WIDTH - EDGE, y + 6, sheet.round.issuer, NOTE * 1.25, anchor="end")
    on.height = max(round(y + 6 + EDGE), PAGE[0])
    return on.svg(f"{sheet.full_title}{heading}")


def _cells(sheet: ResultSheet) -> list[list[str]]:
    """The headings, then a row a name."""
    subject = reword("测评对象", sheet.vocabulary)
    if (grid := sheet.grid).rows:
        rows = [[row.name, row.number, *row.criterion, *row.cells] for row in grid.rows]
        table = [[subject, grid.first, *grid.criterion, *grid.columns], *rows]
        return [[name, *rest] for name, _number, *rest in table] if grid.first == "序号" else table
    graded = sheet.grade_heading
    return [
        [subject, *sheet.round.grades, "弃权", "无效", *graded],
        *(
            [
                row.name,
                *map(str, (*(cell.count for cell in row.cells), row.abstained, row.invalid_rows)),
                *([row.grade or "—"] if graded else []),
            ]
            for row in sheet.rows
        ),
    ]


def _table(on: Drawing, table: Sequence[Sequence[str]], y: float) -> float:
    """As large as the width allows; returns where it ends."""
    ems = [min(max(map(width_of, column)), LONGEST_NAME) for column in zip(*table, strict=True)]
    whole = sum(ems) + PADDING * len(ems)
    size = min(LARGEST, INNER / whole)
    for index, row in enumerate(table):
        cells = [wrapped(cell, LONGEST_NAME) for cell in row]
        height, x = size * (0.5 + 1.3 * max(map(len, cells))), float(EDGE)
        if index % 2 == 0:
            on.rect(EDGE, y, INNER, height, BAND if index else RED)
        for heading, lines, em in zip(table[0], cells, ems, strict=True):
            width, top = INNER * (em + PADDING) / whole, y + (height - size * 1.3 * len(lines)) / 2
            bold = not index or heading in {table[0][0], "测评结果", "票决结果"}
            for at, line in enumerate(lines):
                base, colour = top + size * (1 + 1.3 * at), INK if index else "#fff"
                on.text(x + width / 2, base, line, size, bold=bold, colour=colour, anchor="middle")
            x += width
        y += height
    on.line(EDGE, y, WIDTH - EDGE, RED, 0.5)
    return y
