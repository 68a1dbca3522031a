"""The main papers for any number of names, and the lines that LibreOffice puts on their pages."""

import io
import re
from collections import defaultdict
from dataclasses import replace
from datetime import date

import pypdf

from documents.facts import KINDS, AttendeeRow, Letter, Paper
from documents.samples import sample

POSTS = ("青禾镇东湾村党支部书记、村委会主任", "镇卫生院院长", "青禾镇云溪生态农业专业合作社理事长兼总经理", "")
NAMED = ("reporting", "rows", "results", "people")
ISSUED = Letter(
    number="青人发〔2026〕3号",
    masthead="青禾镇人大主席团文件",
    signer="周明远",
    printed_by="青禾镇人大办公室",
    printed_on=date(2026, 11, 30),
    copied_to="镇党委，镇政府",
)


def name(number: int) -> str:
    return f"柳{'承安晚晴知远青禾望舒'[number % 10]}{'一二三四五六七八九十'[number // 10 % 10]}"


def with_names(kind: str, count: int, scheme: str = "town") -> Paper:
    """The sample with so many names; a letter as it is issued."""
    paper = sample(kind, scheme)
    changes: dict[str, object] = {}
    for field in set(NAMED) & set(paper.__dataclass_fields__):
        first = getattr(paper, field)[0]
        rows = [replace(first, name=name(number)) for number in range(count)]
        if "post" in first.__dataclass_fields__:
            rows = [replace(row, post=POSTS[number % len(POSTS)]) for number, row in enumerate(rows)]
        changes[field] = tuple(rows) + ((AttendeeRow(name=""),) * 3 if kind == "sign_in_sheet" else ())
    if kind == "duty_file":
        changes["proposals"] = tuple(f"关于整修第{number}号村道的建议" for number in range(count))
    assert changes, kind
    if KINDS[kind].letter:
        changes["letter"] = replace(ISSUED, form=KINDS[kind].form)
    return replace(paper, **changes)


def lines_on_pages(pdf: bytes) -> list[list[str]]:
    """From top to bottom, without blanks and page numbers."""
    return [_lines(page) for page in pypdf.PdfReader(io.BytesIO(pdf)).pages]


def _lines(page: pypdf.PageObject) -> list[str]:
    rows: dict[int, str] = defaultdict(str)

    def visit(text: str, _cm: object, matrix: list[float], _font: object, _size: object) -> None:
        rows[round(matrix[5])] += "".join(text.split())

    page.extract_text(visitor_text=visit)
    lines = (rows[height] for height in sorted(rows, reverse=True))
    return [line for line in lines if line and not re.fullmatch(r"—\d+—|第\d+页(共\d+页)?", line)]
