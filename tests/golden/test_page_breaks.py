"""The main papers for 1 to 25 names as LibreOffice prints them. Word and WPS themselves were not tried."""

import io
import pickle
import re
from dataclasses import replace
from pathlib import Path

import docx
import pytest

from documents.conversion.libreoffice import to_pdf
from documents.layout.joining import join_papers
from documents.papers import render
from documents.samples import sample
from tests.golden.printed_pages import lines_on_pages, with_names
from tests.once import once
from tests.tools import need

MAIN = (
    "meeting_notice",
    "agenda",
    "sign_in_sheet",
    "ballot",
    "tally_sheet",
    "result_sheet",
    "meeting_summary",
    "result_bulletin",
    "presidium_report",
    "duty_file",
)
COUNTS = range(1, 26)
# a signature, a date, 版记, a table's heading, the number of an empty row, and what stands under a form
NO_TEXT = re.compile(r"\d+|.*(主席团|委员会|印发|\d日|\d分|盖章）)|(抄送|校验码|序号|请本人|填写说明|总?监票人).*")

Pages = list[list[str]]


def _print(folder: Path) -> None:
    """The 25 papers of a kind as one file, as a pack joins them; all kinds in one start of LibreOffice."""
    words = [join_papers([(render(with_names(kind, n)), 1) for n in COUNTS], title="", issuer="") for kind in MAIN]
    for kind, pdf in zip(MAIN, to_pdf(words, for_print=True), strict=True):
        (folder / kind).write_bytes(pickle.dumps(lines_on_pages(pdf)))


@pytest.fixture(scope="session")
def printed(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Pages]:
    need("libreoffice")
    folder = once(tmp_path_factory, "page_breaks", _print)
    return {kind: pickle.loads((folder / kind).read_bytes()) for kind in MAIN}  # noqa: S301 - written above


@pytest.mark.slow
@pytest.mark.parametrize("kind", MAIN)
def test_no_page_holds_only_a_stray_line_empty_rows_or_a_signature(kind: str, printed: dict[str, Pages]) -> None:
    assert len(printed[kind]) >= len(COUNTS)
    texts = ([line for line in page if not NO_TEXT.fullmatch(line)] for page in printed[kind])
    assert [page for page, text in zip(printed[kind], texts, strict=True) if len(text) < 2] == []


@pytest.mark.slow
def test_a_ballot_is_one_sheet_and_no_name_or_grade_is_broken(printed: dict[str, Pages]) -> None:
    assert len(printed["ballot"]) == len(COUNTS)
    for kind in ("ballot", "result_sheet", "result_bulletin", "tally_sheet"):
        lines = [line for page in printed[kind] for line in page]
        assert [line for line in lines if re.fullmatch("[职果号权效一二三]+", line)] == []


def test_a_long_name_gets_the_room_that_other_columns_do_not_need() -> None:
    paper = with_names("sign_in_sheet", 3)
    name = "阿依努尔·买买提江·吐尔逊"
    people = tuple(replace(person, name=name, post="村民") for person in paper.people)
    table = docx.Document(io.BytesIO(render(replace(paper, people=people)))).tables[-1]
    assert table.cell(1, 1).text == name
    assert table.columns[1].width.pt > len(name) * 12
    assert abs(sum(column.width.mm for column in table.columns) - 162) < 0.2


@pytest.mark.parametrize("length", range(10, 121, 11))
def test_a_title_of_any_length_leaves_no_character_alone(length: int) -> None:
    title = ("青禾镇第一代表小组向选民述职暨民主测评大会" * 6)[:length]
    for kind in ("agenda", "tally_sheet", "ballot"):
        paragraphs = docx.Document(io.BytesIO(render(replace(with_names(kind, 3), title=title)))).paragraphs
        heading = next(each for each in paragraphs if title in each.text.replace("\n", ""))
        most = {"agenda": 20, "tally_sheet": 20, "ballot": 29}[kind]
        assert all(4 <= len(line) <= most for line in heading.text.split("\n")), heading.text


def test_the_lists_of_a_summary_hang_under_their_label() -> None:
    """GB/T 9704-2012, 10.3."""
    paragraphs = docx.Document(io.BytesIO(render(sample("meeting_summary", "county")))).paragraphs
    present = next(each for each in paragraphs if each.text.startswith("出席："))
    assert (present.runs[0].text, present.runs[0].style.name) == ("出席：", "名单标目")
    assert present.style.paragraph_format.first_line_indent < 0
