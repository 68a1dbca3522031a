"""Bulk replies in Excel: exports the pending suggestions and reads back the unit's replies."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, datetime

from documents.tables import Sheet, to_xlsx
from evaluation.roster.parsing.cells import squeezed, text_of
from evaluation.roster.parsing.sheets import open_sheets
from evaluation.suggestion.models import Suggestion
from evaluation.suggestion.rules import AnswerClass, Rules

# Column heading → `AnswerForm` field
COLUMNS = {
    "答复": "text", "答复类别": "answer_class", "承诺事项": "promise", "完成时限": "due_on", "联系人和电话": "contact",
    "发文字号": "document_number",
}  # fmt: skip
CODE = "识别码"  # identifies the suggestion even if other cells are edited
HEADINGS = (CODE, "编号", "标题", *COLUMNS)
CLASSES = "答复类别说明"


@dataclass(frozen=True, slots=True)
class AnswerRow:
    """`row` is the spreadsheet row number, and `typed` is the form data."""

    row: int
    code: str
    typed: dict[str, str]


def answer_sheet(waiting: Iterable[Suggestion], rules: Rules, contact: str) -> bytes:
    """Export one row per suggestion, with a second sheet explaining the reply categories."""
    lines = [[one.code, one.number, one.title, "", "", "", None, contact, ""] for one in waiting]
    classes = [[one.letter or one.words, one.words] for one in rules.classes]
    return to_xlsx([Sheet("答复", HEADINGS, lines), Sheet(CLASSES, ("填写", "含义"), classes)])


def read_answers(data: bytes, classes: Iterable[AnswerClass]) -> list[AnswerRow] | None:
    """The rows with an answer; None when no sheet has the columns. Raises UnreadableFile."""
    keys = {name: one.key for one in classes for name in (one.letter, squeezed(one.words)) if name}
    for sheet in open_sheets(data):
        for line, cells in enumerate(sheet.cells[:20]):
            places = {squeezed(cell): place for place, cell in enumerate(cells)}
            if {CODE, "答复"} <= places.keys():
                return list(_rows(sheet.cells[line + 1 :], line + 2, places, keys))
    return None


def _rows(
    lines: Iterable[list[object]], first: int, places: dict[str, int], keys: dict[str, str]
) -> Iterator[AnswerRow]:
    for number, cells in enumerate(lines, first):
        value = {name: cells[place] if place < len(cells) else None for name, place in places.items()}
        if not text_of(value["答复"]):
            continue  # still to be answered
        typed = {field: _text(value.get(heading)) for heading, field in COLUMNS.items()}
        chosen = squeezed(value.get("答复类别")).removesuffix("类")
        typed["answer_class"] = keys.get(chosen, chosen)
        yield AnswerRow(number, squeezed(value[CODE]), typed)


def _text(cell: object) -> str:
    day = cell.date() if isinstance(cell, datetime) else cell
    return day.isoformat() if isinstance(day, date) else str(cell or "").strip()
